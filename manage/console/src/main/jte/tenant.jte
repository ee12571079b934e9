@import java.util.List
@import java.util.Map
@import org.posthouse.admin.AuditEntry
@import org.posthouse.operations.flow.DomainOperations
@import org.posthouse.operations.people.TenantOperations
@param PageFrame frame
@param TenantOperations.Usage tenant
@param boolean hasLogo
@param List<AuditEntry> entries
!{var which = Map.of("name", tenant.name()); var limits = tenant.limits();}
@template.layout(frame = frame, title = "Tenant " + tenant.name(), lead = tenant.suspended() ? "It is suspended: nobody can log in, and mail still arrives." : "", actions = @`
  @if(tenant.suspended())
    @template.action(frame = frame, operation = TenantOperations.Resume.class, with = which, submit = "Resume")
  @else
    @template.action(frame = frame, operation = TenantOperations.Suspend.class, with = which, submit = "Suspend", confirm = "End all logins of " + tenant.name() + "?")
  @endif
  @template.action(frame = frame, operation = TenantOperations.Remove.class, with = which, submit = "Remove", look = "danger", then = "/tenants",
      confirm = "Remove " + tenant.name() + " with its domains?")
`, body = @`
  <div class="columns">
    @template.part.card(title = "Use", body = @`
      <dl>
        <dt>Users</dt><dd>${TenantPages.of(Text.number(tenant.users()), limits.users(), Text.number(limits.users()))}</dd>
        @if(tenant.removedUsers() > 0)
          <dt>Removed users</dt><dd>${Text.number(tenant.removedUsers())}, whose mail counts until it is deleted</dd>
        @endif
        <dt>Sum of quotas</dt><dd>${TenantPages.of(Text.bytes(tenant.quotaBytes()), limits.quotaBytes(), Text.bytes(limits.quotaBytes()))}</dd>
        <dt>Used</dt><dd>${tenant.usedBytes().map(Text::bytes).orElse("unknown")}</dd>
        <dt>Domains</dt>
        <dd>
          ${TenantPages.of(Text.number(tenant.domains().size()), limits.domains(), Text.number(limits.domains()))}
          @for(String domain : tenant.domains())
            <div><a href="${Text.url(DnsPages.PATH, "name", domain)}">${Text.address(domain)}</a></div>
          @endfor
        </dd>
      </dl>
      @template.action(frame = frame, operation = DomainOperations.Add.class, with = Map.of("tenant", tenant.name()), submit = "Add the domain", body = @`
        @template.part.field(label = "New domain", name = "domain")
      `)
    `)
    @template.part.card(title = "Webmail", lead = "How it looks under host names in these domains.", body = @`
      @template.action(frame = frame, operation = TenantOperations.Brand.class, with = which, submit = "Save the look", body = @`
        @template.part.field(label = "Name", name = "display-name", value = tenant.displayName(), required = false, hint = "In place of Posthouse.")
        @template.part.field(label = "Language", name = "language", value = tenant.language(), required = false, hint = "A code such as de, for users who have chosen none.")
        <label>Logo <input type="file" data-into="logo"><small>PNG, JPEG, WebP or SVG, of 32 kB at most.</small></label>
        <input type="hidden" name="logo">
      `)
      @if(hasLogo)
        @template.action(frame = frame, operation = TenantOperations.Brand.class, with = Map.of("name", tenant.name(), "logo", "none"), submit = "Remove the logo")
      @endif
    `)
  </div>
  @if(frame.offers(TenantOperations.Limit.class))
    @template.part.card(title = "Limits", lead = "Its own administrators cannot raise them.", body = @`
      @template.action(frame = frame, operation = TenantOperations.Limit.class, with = which, submit = "Save the limits", body = @`
        @template.tenantLimits(limits = limits)
      `)
    `)
  @endif
  @template.part.card(title = "Latest changes", body = @`
    @template.auditEntries(frame = frame, entries = entries, more = "There are more changes.")
  `)
`)
