@import java.util.Map
@import org.posthouse.operations.store.MailOperations
@param PageFrame frame
@param PartialResult jobs
@template.searchLayout(frame = frame, actions = @`<a class="button quiet" href="/search/removals">Refresh</a>`, body = @`
  @template.part.problem(jobs.problem())
  <div class="card">
    @template.part.table(columns = "Removal|Started|State|Removed|Actions", empty = jobs.json().isEmpty(), otherwise = "There are no recent removals.", rows = @`
      @for(var job : Results.list(jobs.json(), MailOperations.RemovalJob.class))
        <tr>
          <td>${job.id()} <small>by ${job.by()}</small></td>
          <td><time>${frame.time(job.startedSeconds() * 1000)}</time></td>
          <td>@template.state(job.state())</td>
          <td>${Text.count(job.removed(), "message")} @if(job.unreadable() > 0)<small>${Text.number(job.unreadable())} could not be read</small>@endif</td>
          <td><div class="actions">
            @if(job.state().equals("running"))@template.action(frame = frame, operation = MailOperations.Cancel.class, with = Map.of("id", job.id()), submit = "Stop")@endif
          </div></td>
        </tr>
      @endfor
    `)
  </div>
`)
