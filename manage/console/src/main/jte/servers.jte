@import org.posthouse.operations.cluster.MoveOperations
@param PageFrame frame
@param Snapshot cluster
@template.layout(frame = frame, title = "Virtual servers", live = true, lead = "Each runs on its owner. If that node dies, the heir takes over.", body = @`
  <div class="card">
    @template.part.table(columns = "Name|State|Owner|Heir|Failover|Users|Actions", empty = cluster.status().virtualServers().isEmpty(), rows = @`
      @for(var server : cluster.status().virtualServers())
        <tr>
          <td><a href="/servers/${server.name()}">${server.name()}</a></td>
          <td>@template.state(server.state().text())</td>
          <td>${server.owner().isEmpty() ? "none" : server.owner()}@if(!server.move().isEmpty())<small>moving to ${server.move()}</small>@endif</td>
          <td>${server.heir().isEmpty() ? "none" : server.heir()}</td>
          <td>@if(server.survivesOwnerLoss())ready@else@template.part.badge("not ready", "warn")@endif</td>
          <td>${Text.number(cluster.users(server))}</td>
          <td><div class="actions">
            @if(frame.offers(MoveOperations.MoveServer.class))<a class="button quiet" href="/servers/${server.name()}/move" aria-label="Move ${server.name()}">Move…</a>@endif
          </div></td>
        </tr>
      @endfor
    `)
  </div>
`)
