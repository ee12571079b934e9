@import java.util.List
@import org.posthouse.admin.*
@param PageFrame frame
@param List<BearerTokens.Summary> tokens
!{boolean manages = frame.may(Permission.MANAGE_ACCESS);}
@template.layout(frame = frame, title = "Tokens", lead = "For scripts that use the API, for SCIM, and for Prometheus.", body = @`
  <div class="card">
    @template.part.table(columns = "Name|Scope|State|Expires|Created by|Actions", empty = tokens.isEmpty(), otherwise = "There are no tokens.", rows = @`
      @for(BearerTokens.Summary each : tokens)
        <tr>
          <td>${each.name()}</td>
          <td>${new Grant(each.scope(), each.domains()).text()}</td>
          <td>@template.part.badge(text = each.state(), tone = each.state().equals("valid") ? "good" : "bad")</td>
          <td>${frame.time(java.time.Instant.parse(each.expires()).toEpochMilli())}</td>
          <td>${each.createdBy()}</td>
          <td>@if(manages)@template.part.rowButton(action = "/access/tokens/revoke", submit = "Revoke", name = "name", value = each.name(), confirm = "Revoke " + each.name() + "?")@endif</td>
        </tr>
      @endfor
    `)
  </div>
  @if(manages)
    @template.part.card(title = "Create a token", lead = "It works only as long as you are a cluster administrator.", body = @`
      @template.part.form(action = "/access/tokens", submit = "Create token", body = @`
        <div class="fields">
          @template.part.field(label = "Name", name = "name")
          @template.part.select(label = "Scope", name = "scope", options = List.of("metrics", "scim", "read-only", "help-desk", "compliance", "domain", "tenant", "cluster"))
          @template.part.field(label = "Domains or tenant, if limited", name = "domain", required = false)
          @template.part.field(label = "Days", name = "days", type = "number", value = "90")
        </div>
      `)
    `)
  @endif
`)
