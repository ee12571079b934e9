@import static org.posthouse.admin.Permission.TRACE
@import java.util.List
@import java.util.Map
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.directory.AppPassword
@import org.posthouse.http.SecondFactors
@import org.posthouse.operations.access.WebAccessOperations
@import org.posthouse.operations.people.UserDetailOperations
@import org.posthouse.operations.people.UserOperations
@param PageFrame frame
@param ClusterImage image
@param User user
@param List<String> aliases
@param List<String> lists
@param List<String> teams
@param UsageLookup.Row usage
!{var former = user.formerly().stream().filter(frame.caller().get()::sees).toList();}
!{var who = Map.of("address", user.address());}
!{var forward = image.directory().forwards().get(user.address());}
@template.userLayout(frame = frame, user = user, actions = @`
  @if(frame.may(TRACE))<a class="button quiet" href="${Text.url("/trace", "q", user.address())}">Trace mail</a>@endif
  @if(!user.team())@template.action(frame = frame, operation = UserOperations.SignOut.class, with = who, submit = "End sessions")@endif
  @if(SecondFactors.has(image, user) && frame.offers(WebAccessOperations.ResetSecondFactor.class))
    @template.part.form(action = "/access/reset-second-factor", submit = "Reset second factor", look = "quiet",
        confirm = "Remove the second factor of " + user.address() + "?", body = @`
      <input type="hidden" name="user" value="${user.address()}">
    `)
  @endif
  @template.userLock(frame, user)
  @if(user.takesMail())
    @template.action(frame = frame, operation = UserOperations.Disable.class, with = who, submit = "Disable",
        confirm = "Disable " + user.address() + (user.team() ? "? It then gets no mail." : "? They can then neither log in nor get mail."))
  @endif
  @if(!user.team() && (user.enabledButForLock() || !user.takesMail()))
    @template.action(frame = frame, operation = UserOperations.Disable.class, with = Map.of("address", user.address(), "accept-mail", "true"),
        submit = "Receive only", confirm = "Let " + user.address() + " get mail, but not log in?")
  @endif
  @if(user.team() ? !user.takesMail() : !user.enabledButForLock())
    @template.action(frame = frame, operation = UserOperations.Enable.class, with = who, submit = "Enable")
  @endif
  @template.action(frame = frame, operation = UserOperations.Remove.class, with = who, submit = "Remove", look = "danger", then = "/people/removed",
      confirm = "Remove " + user.address() + "? You can restore the user and the mail for 14 days.")
`, body = @`
  <div class="card" id="facts" data-live="facts">
    <dl>
      @if(user.team())
        <dt>State</dt><dd>@template.part.badge(user.takesMail() ? "team mailbox" : "team mailbox, disabled", user.takesMail() ? "good" : "warn")</dd>
      @else
        <dt>State</dt><dd>@template.part.badge(user.stateText(), user.enabled() ? "good" : "warn")</dd>
      @endif
      <dt>Virtual server</dt><dd>${Text.server(image, user.virtualServer())}</dd>
      <dt>Quota</dt><dd>${user.quotaBytes() == 0 ? "none" : Text.bytes(user.quotaBytes())}</dd>
      <dt>Used</dt><dd>@template.spaceUsed(user, usage) ${usage.messages().map(count -> "in " + Text.count(count, "message")).orElse("")}</dd>
      @if(!user.team())<dt>Last login</dt><dd>${usage.login(frame)}</dd>@endif
      <dt>Aliases</dt><dd>${aliases.isEmpty() ? "none" : Text.some(aliases)}</dd>
      <dt>Forward</dt><dd>${forward == null ? "none" : Text.some(forward.targets()) + (forward.keepCopy() ? ", keeping a copy" : "")}</dd>
      <dt>Lists</dt><dd>${lists.isEmpty() ? "none" : Text.some(lists)}</dd>
      @if(!former.isEmpty())<dt>Formerly</dt><dd>${Text.some(former)}</dd>@endif
      @if(!user.team())
        <dt>Team mailboxes</dt><dd>${teams.isEmpty() ? "none" : Text.some(teams)}</dd>
        <dt>Second factor</dt><dd>${SecondFactors.has(image, user) ? "on" : "off"}</dd>
        <dt>App passwords</dt><dd>${AppPassword.of(image.registry(), user).size()}</dd>
        @if(user.ldap().isPresent())<dt>Password</dt><dd>kept in LDAP</dd>@endif
      @endif
    </dl>
  </div>
  <div class="columns">
    @if(!user.team() && user.ldap().isEmpty() && frame.offers(UserOperations.ChangePassword.class))
      @template.part.card(title = "Reset the password", body = @`
        @template.action(frame = frame, operation = UserOperations.ChangePassword.class, with = who, submit = "Set the password", body = @`
          @template.part.field(label = "New password", name = "password", type = "password", autocomplete = "new-password",
              hint = "At least 10 characters. Their mail programs will ask for it.")
        `)
      `)
    @endif
    @if(!user.team() && frame.offers(UserDetailOperations.TestPassword.class))
      @template.part.card(title = "Test a password", body = @`
        @template.action(frame = frame, operation = UserDetailOperations.TestPassword.class, path = "/people/test-password", with = who, submit = "Test", body = @`
          @template.part.field(label = "Password to test", name = "password", type = "password", autocomplete = "new-password",
              hint = "A wrong one counts as a failed login.")
        `)
      `)
    @endif
    @template.userOpenId(frame, image, user)
    @if(frame.offers(UserOperations.Quota.class))
      @template.part.card(title = "Change the quota", body = @`
        @template.action(frame = frame, operation = UserOperations.Quota.class, with = who, submit = "Set the quota", body = @`
          @template.part.field(label = "New quota", name = "size", hint = "Such as 500 MB, 2 GB or none.")
        `)
      `)
    @endif
    @if(user.ldap().isEmpty() && frame.offers(UserDetailOperations.Rename.class))
      @template.part.card(title = "Change the name", body = @`
        @template.action(frame = frame, operation = UserDetailOperations.SetName.class, path = "/people/name", with = who, submit = "Set the name", body = @`
          @template.part.field(label = "Name", name = "name", value = user.displayName(), required = false, hint = "Webmail puts it into From.")
        `)
      `)
      @template.part.card(title = "Change the address", body = @`
        @template.action(frame = frame, operation = UserDetailOperations.Rename.class, path = "/people/rename", with = who, submit = "Rename",
            confirm = "Rename " + user.address() + "?", body = @`
          @template.part.field(label = "New address", name = "new", hint = "Mail, rights and settings follow.")
          @template.part.checkbox(label = "Do not keep the old address as an alias", name = "no-alias")
        `)
      `)
    @endif
  </div>
`)
