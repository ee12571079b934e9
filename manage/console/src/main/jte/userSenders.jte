@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.operations.flow.SenderOperations
@param PageFrame frame
@param User user
@param Paged<SenderOperations.Row> page
@template.userLayout(frame = frame, user = user, body = @`
  @template.senders(frame, Text.url(frame.path(), "address", user.address()), page, Map.of("user", user.address()))
`)
