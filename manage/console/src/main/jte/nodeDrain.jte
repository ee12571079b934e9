@import java.util.Map
@import org.posthouse.agent.StatusReport.NodeStatus
@import org.posthouse.operations.cluster.NodeOperations
@param PageFrame frame
@param Snapshot cluster
@param NodeStatus it
@template.layout(frame = frame, title = "Drain " + it.name(), lead = "Before maintenance, move away what the node owns.", live = true, actions = @`
  <a class="button quiet" href="/nodes/${it.name()}">Cancel</a>
`, body = @`
  @template.part.card(title = "What will happen", body = @`
    @template.forecasts(Forecast.drain(cluster, it.name()))
    <p>
      @if(cluster.ownedBy(it.name()).isEmpty())Nothing has to move.@endif
      ${it.name()} takes nothing over until you resume it.
      @for(var server : cluster.status().virtualServers())
        @if(server.heir().equals(it.name()))${server.name()} will need another heir.@endif
      @endfor
    </p>
    @template.action(frame = frame, operation = NodeOperations.Drain.class, with = Map.of("name", it.name(), "wait", "false"),
        submit = "Drain " + it.name(), look = null, then = "/nodes/" + it.name())
  `)
`)
