@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage
@import org.posthouse.operations.flow.SenderOperations
@param PageFrame frame
@param DirectoryImage.Domain domain
@param Paged<SenderOperations.Row> page
@template.domainLayout(frame = frame, domain = domain, body = @`
  @template.senders(frame, Text.url(frame.path(), "name", domain.name()), page, Map.of("domain", domain.name()))
`)
