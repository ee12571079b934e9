@import java.time.Instant
@import org.posthouse.admin.*
@param PageFrame frame
@param AuditQuery.Found found
@param String who
@param String text
@param String until
@template.layout(frame = frame, title = "Audit log", lead = "Every change, from the console, the API and the command line.", actions = @`
  <a class="button quiet" href="${Text.url("/audit.csv", "who", who, "text", text, "until", until)}">Download CSV</a>
`, body = @`
  <div class="card">
    <form method="get" action="/audit" class="fields">
      @template.part.field(label = "Who, or from where", name = "who", value = who, required = false)
      @template.part.field(label = "Command or change", name = "text", value = text, required = false)
      <button type="submit">Search</button>
    </form>
    @template.auditEntries(frame = frame, entries = found.entries(), more = "The CSV has more changes.")
    @if(found.more())
      <a class="button quiet" href="${Text.url("/audit", "who", who, "text", text, "until", "" + Instant.parse(found.entries().getLast().time()).toEpochMilli())}">Older entries</a>
    @endif
  </div>
`)
