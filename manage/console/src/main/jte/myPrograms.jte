@import org.posthouse.admin.*
@param PageFrame frame
@param String address
@param boolean factor
@param boolean addOn
@param ClientSettings settings
@template.layout(frame = frame, title = "Mail programs", lead = "Thunderbird needs only your address. If Outlook or another program asks, choose IMAP and enter these values.", actions = @`
  <a class="button quiet" href="${Text.url(ClientSetup.MOBILECONFIG, "emailaddress", address)}">Profile for iPhone, iPad and Mac</a>
`, body = @`
  @template.part.card(title = "Account", body = @`
    <dl>
      <dt>User name</dt>
      <dd><code>${address}</code></dd>
      <dt>Password</dt>
      <dd>${factor ? "An" : "Your password, or an"} <a href="/account">app password</a></dd>
      <dt>Authentication</dt>
      <dd>Normal password, for sending too</dd>
      @if(settings.davUrl().isPresent())
        <dt>CalDAV and CardDAV</dt>
        <dd><code>${settings.davUrl().get()}</code></dd>
      @endif
    </dl>
  `)
  @if(addOn)
    @template.part.card(title = "Single sign-on in Thunderbird", body = @`
      <p>In Thunderbird's Add-ons Manager, choose Install Add-on From File. Then choose OAuth2 as the authentication method of both servers. You need no app password.</p>
      <a class="button quiet" href="/my/programs/thunderbird.xpi">Download the add-on</a>
    `)
  @endif
  @template.part.card(title = "Servers", body = @`
    @template.part.table(columns = "Protocol|Server|Port|Encryption", empty = settings.servers().isEmpty(), otherwise = "No server is offered just now.", rows = @`
      @for(var server : settings.servers())
        <tr>
          <td>${server.protocol()}</td>
          <td><code>${settings.host()}</code></td>
          <td>${server.port()}</td>
          <td>${server.implicitTls() ? "SSL/TLS" : "STARTTLS"}</td>
        </tr>
      @endfor
    `)
  `)
`)
