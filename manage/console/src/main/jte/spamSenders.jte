@import java.util.Map
@import org.posthouse.operations.flow.SenderOperations
@param PageFrame frame
@param Paged<SenderOperations.Row> page
@template.spamLayout(frame = frame, body = @`
  @template.senders(frame, frame.path(), page, Map.of())
  <p class="muted">This list is for everybody. Each <a href="/addresses/domains">domain</a> and <a href="/people">user</a> has one too.</p>
`)
