@import java.util.List
@param PageFrame frame
@param Paged<?> page
@param String columns
@param String label = "Find an address"
@param gg.jte.Content above = null
@param gg.jte.Content rows
@template.layout(frame = frame, title = "People", lead = "Everybody who has a mailbox.", actions = @`
  @if(frame.offers("user export"))<a class="button quiet" href="/people/export">Export</a>@endif
  @if(frame.offers("user import"))<a class="button quiet" href="/people/import">Import…</a>@endif
  @if(frame.offers("user add"))<a class="button" href="/people/add">Add a user…</a>@endif
`, body = @`
  @template.part.tabs(frame.path(), List.of("/people", "Users", "/people/teams", "Team mailboxes", "/people/removed", "Removed"))
  ${above}
  @template.paged(path = frame.path(), page = page, label = label, live = true, body = @`@template.part.table(columns = columns, rows = rows)`)
`)
