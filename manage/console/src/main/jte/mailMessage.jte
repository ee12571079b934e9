@import java.util.Map
@import org.posthouse.operations.store.MailOperations
@param PageFrame frame
@param MailOperations.Source shown
!{var message = shown.message();}
@template.layout(frame = frame, title = MailSearchPages.title(message), actions = @`
  <a class="button quiet" href="${Text.url("/search/message.eml", "user", message.user(), "id", message.id())}">Download</a>
  @if(!message.held())
    @template.part.form(action = "/search/remove", submit = "Remove…", look = "danger", body = @`
      @template.part.hidden(Map.of("whose", message.user(), "id", message.id()))
    `)
  @endif
`, body = @`
  <div class="card">
    <dl>
      <dt>From</dt><dd>${message.from()}</dd>
      <dt>User</dt><dd>${Text.address(message.user())}</dd>
      <dt>Folder</dt><dd>${message.folder()}</dd>
      <dt>Received</dt><dd>${frame.time(message.dateSeconds() * 1000)}</dd>
      <dt>Size</dt><dd>${Text.bytes(message.size())}</dd>
    </dl>
  </div>
  @template.part.card(title = "Source", lead = message.size() > 64 << 10 ? "This is its beginning. The download has all of it." : "", body = @`<pre>${shown.source()}</pre>`)
`)
