@import java.time.Instant
@import java.util.List
@import org.posthouse.admin.AuditEntry
@param PageFrame frame
@param List<AuditEntry> entries
@param String more
@template.part.table(columns = "When|What|Outcome", empty = entries.isEmpty(), otherwise = "No entries.", rows = @`
  @for(AuditEntry entry : entries)
    <tr>
      <td><time datetime="${entry.time()}">${frame.time(Instant.parse(entry.time()).toEpochMilli())}</time></td>
      <td>
        <div>
          <strong><bdi>${entry.what()}</bdi></strong>
          <div>${entry.who()} · ${entry.via()} ${entry.from()}</div>
          @if(!entry.reason().isEmpty())<small>${entry.reason()}</small>@endif
          @for(AuditEntry.Difference change : entry.changes().stream().limit(AccessPages.CHANGES_SHOWN_MAX).toList())
            <small>${change.item()}: ${change.before().isEmpty() ? "none" : change.before()} → ${change.after().isEmpty() ? "none" : change.after()}</small>
          @endfor
          @if(entry.changes().size() > AccessPages.CHANGES_SHOWN_MAX)<small>${more}</small>@endif
        </div>
      </td>
      <td>@template.part.badge(text = entry.outcome(), tone = entry.outcome().equals(AuditEntry.DONE) ? "good" : entry.outcome().equals(AuditEntry.STARTED) ? "plain" : "bad")</td>
    </tr>
  @endfor
`)
