@import java.util.List
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.http.SecondFactors
@import org.posthouse.http.WebSession
@param PageFrame frame
@param ClusterImage image
@param User user
@param String whyNoPasskeys
@param boolean ldap
@param boolean factor
@param int recoveryCodes
@param List<AppPasswordRow> appPasswords
@param List<WebSession> sessions
@param WebSession current
@template.layout(frame = frame, title = "Your account", lead = current.name(), body = @`
  <div class="columns">
    @template.part.card(title = "Password", body = @`
      @if(ldap)
        <p>Your password comes from your organisation's directory. Change it there.</p>
      @else
        <p class="muted">A new password signs you out elsewhere and revokes your app passwords.</p>
        @template.part.form(action = "/account/password", submit = "Change password", body = @`
          @template.part.password(label = "Current password")
          @template.part.field(label = "New password", name = "new", type = "password", autocomplete = "new-password")
          @template.part.field(label = "New password again", name = "again", type = "password", autocomplete = "new-password")
        `)
      @endif
    `)
    @template.part.card(title = "Second factor", body = @`
      <p class="muted">With a passkey or a code from your phone, a stolen password opens neither this page nor your mail.</p>
      @if(SecondFactors.hasApp(image, user))
        <p>@template.part.badge(text = "on", tone = "good") For a new phone, turn it off and on again.</p>
        @template.part.form(action = "/account/second-factor/remove", submit = "Turn off", look = "danger", body = @`
          @template.part.password()
          @template.part.field(label = "Code or recovery code", name = "code", autocomplete = "one-time-code")
        `)
      @elseif(factor)
        <p>@template.part.badge(text = "on", tone = "good") By passkey.</p>
        <p><a class="button quiet" href="/account/second-factor">Add an authenticator app</a></p>
      @else
        <p>@template.part.badge(text = "off", tone = "warn")</p>
        <a class="button" href="/account/second-factor">Set up a second factor</a>
      @endif
      @if(factor)
        <details>
          <summary>${Text.count(recoveryCodes, "recovery code")} left</summary>
          @template.part.form(action = "/account/recovery-codes", submit = "Replace the codes", look = "quiet", body = @`@template.part.password()`)
        </details>
      @endif
    `)
  </div>
  @template.accountPasskeys(frame, image, user, whyNoPasskeys)
  @if(!ldap)@template.accountSecondAddress(image, user)@endif
  @template.part.card(title = "App passwords", lead = "One for each mail program, so that you can revoke it alone. They do not work on this page.", body = @`
    @template.part.table(columns = "Name|Protocols|Created|Last used|Actions", empty = appPasswords.isEmpty(),
        otherwise = factor ? "You have none, and your mail programs need one." : "You have none.", rows = @`
      @for(AppPasswordRow row : appPasswords)
        !{var each = row.password();}
        <tr>
          <td>${each.name()}</td>
          <td>${row.protocols()}</td>
          <td>${frame.time(each.created())}<br><small>${each.client()}</small></td>
          <td>
            @if(row.lastUse().isPresent())
              !{var use = row.lastUse().get();}
              ${frame.time(use.at())}<br><small>${use.client()} (${use.protocol()})</small>
            @else
              ${row.uses().isPresent() ? "no use recorded" : "unknown"}
            @endif
          </td>
          <td>@template.part.rowButton(action = "/account/app-passwords/revoke", submit = "Revoke", name = "name", value = each.name(), confirm = "Revoke this app password?")</td>
        </tr>
      @endfor
    `)
    @template.part.form(action = "/account/app-passwords", submit = "Create app password", body = @`
      <div class="fields">
        @template.part.field(label = "Device or program", name = "name")
        @template.part.password()
      </div>
      <details>
        <summary>Limit it to some protocols</summary>
        @template.part.checkbox(label = "Read mail (IMAP)", name = "imap")
        @template.part.checkbox(label = "Download mail (POP3)", name = "pop3")
        @template.part.checkbox(label = "Send mail (SMTP)", name = "smtp")
        @template.part.checkbox(label = "Calendars and contacts (DAV)", name = "dav")
        @template.part.checkbox(label = "Read and send mail, change settings (JMAP)", name = "jmap")
        @template.part.checkbox(label = "Change rules (Sieve)", name = "sieve")
        @template.part.checkbox(label = "Newsgroups (NNTP)", name = "nntp")
      </details>
    `)
  `)
  @template.part.card(title = "Where you are signed in", body = @`
    @template.part.table(columns = "From|To|Since|Ends|Actions", empty = sessions.isEmpty(), rows = @`
      @for(WebSession each : sessions)
        <tr>
          <td>${each.client()} @if(each.equals(current))@template.part.badge(text = "this browser")@endif</td>
          <td>${each.kind()}</td>
          <td>${frame.time(each.started())}</td>
          <td>${frame.time(each.expires())}</td>
          <td>@template.part.rowButton(action = "/account/sessions/end", submit = "End", name = "id", value = each.id())</td>
        </tr>
      @endfor
    `)
  `)
`)
