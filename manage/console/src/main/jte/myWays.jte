@import org.posthouse.operations.people.AccountWays
@param PageFrame frame
@param String user
@param Paged<AccountWays.Listed> page
@template.layout(frame = frame, title = "Ways in and out", lead = "Who can get into your account, and where your mail goes. If you do not know an entry, change your password and close it.", body = @`
  @template.ways(frame, frame.path(), user, page, true)
`)
