@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.operations.people.AccountWays
@param PageFrame frame
@param User user
@param Paged<AccountWays.Listed> page
@template.userLayout(frame = frame, user = user, actions = @`@template.userLock(frame, user)`, body = @`
  @if(user.locked())
    <p class="card">@template.part.badge("locked", "warn") since ${frame.time(user.lock().get().since())}. These ways work again when you unlock the account.</p>
  @endif
  @template.ways(frame, Text.url(frame.path(), "address", user.address()), user.address(), page, false)
`)
