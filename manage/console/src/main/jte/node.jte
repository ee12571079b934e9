@import java.util.Map
@import org.posthouse.agent.StatusReport.NodeStatus
@import org.posthouse.cluster.NodeDuty
@import org.posthouse.cluster.NodeState
@import org.posthouse.operations.cluster.NodeOperations
@param PageFrame frame
@param Snapshot cluster
@param NodeStatus it
!{var owned = cluster.ownedBy(it.name());}
@template.layout(frame = frame, title = it.name(), lead = (it.witness() ? "Witness at " : "Node at ") + it.address(), live = true, actions = @`
  @if(it.duty() != NodeDuty.ACTIVE)
    @template.action(frame = frame, operation = NodeOperations.Resume.class, with = Map.of("name", it.name()), submit = "Resume", look = null)
  @elseif(!it.witness() && frame.offers(NodeOperations.Drain.class))
    <a class="button" href="/nodes/${it.name()}/drain">Drain…</a>
  @endif
`, body = @`
  <div role="status">
    @if(it.duty() == NodeDuty.DRAINING && owned.isEmpty())
      <p class="note good">${it.name()} is drained: it owns nothing, and takes nothing over until you resume it.</p>
    @elseif(it.duty() == NodeDuty.DRAINING)
      @template.part.card(title = "Still to leave " + it.name(), body = @`@template.forecasts(Forecast.drain(cluster, it.name()))`)
    @endif
    @for(var server : owned)
      @template.moveProgress(server)
    @endfor
  </div>
  <div class="card">
    <dl>
      <dt>State</dt><dd>@template.nodeState(it) <small>since ${frame.time(it.since())}${it.state() == NodeState.UP ? "" : ": " + it.reason()}</small></dd>
      <dt>Virtual servers</dt><dd>@template.nodeRoles(cluster, it.name())</dd>
      @if(it.state() == NodeState.UP)<dt>If it stops now</dt><dd>${Forecast.loss(cluster, it.name()).text()}</dd>@endif
      @if(!it.site().isEmpty())<dt>Site</dt><dd><a href="/sites">${it.site()}</a>${it.farCopy() ? ", a far copy" : ""}</dd>@endif
      <dt>Disk</dt><dd>@template.disk(it)</dd>
      @if(it.certificateEnds() > 0)<dt>Certificate</dt><dd>valid until ${frame.time(it.certificateEnds())}</dd>@endif
    </dl>
  </div>
  @template.recentEvents(frame, cluster, it.name())
`)
