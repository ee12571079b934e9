@import java.util.Map
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.directory.OpenIdBinding
@import org.posthouse.operations.access.OidcOperations
@param PageFrame frame
@param ClusterImage image
@param User user
@for(OpenIdBinding bound : OpenIdBinding.of(image, user).stream().toList())
  @template.part.card(title = "Single sign-on", body = @`
    <p>Bound to the account <code>${bound.subject()}</code> at ${bound.issuer()} since ${frame.time(bound.created())}.</p>
    @template.action(frame = frame, operation = OidcOperations.Unbind.class, with = Map.of("user", user.address()), submit = "Unbind",
        confirm = "Give this mailbox to whoever next signs in with its address?")
  `)
@endfor
