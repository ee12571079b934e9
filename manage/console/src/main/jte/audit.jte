@import java.time.Instant
@import java.util.Map
@import org.posthouse.admin.*
@param PageFrame frame
@param AuditQuery.Found found
@param Map<String, String> form
@template.layout(frame = frame, title = "Audit log", lead = "Every change, from the console, the API and the command line.", actions = @`
  <a class="button quiet" href="${AccessPages.auditUrl("/audit.csv", form, form.get("until"))}">Download CSV</a>
`, body = @`
  <div class="card">
    <form method="get" action="/audit" class="fields">
      @template.part.field(label = "Who, or from where", name = "who", value = form.get("who"), required = false)
      @template.part.field(label = "Command or change", name = "text", value = form.get("text"), required = false)
      @template.part.field(label = "First day", name = "first-day", type = "date", value = form.get("first-day"), required = false)
      @template.part.field(label = "Last day", name = "last-day", type = "date", value = form.get("last-day"), required = false)
      <button type="submit">Search</button>
    </form>
    @template.auditEntries(frame = frame, entries = found.entries(), more = "The CSV has more changes.")
    @if(found.more())
      <a class="button quiet" href="${AccessPages.auditUrl("/audit", form, "" + Instant.parse(found.entries().getLast().time()).toEpochMilli())}">Older entries</a>
    @endif
  </div>
`)
