@import java.util.Map
@import org.posthouse.agent.StatusReport.ServerStatus
@import org.posthouse.operations.cluster.MoveOperations
@param PageFrame frame
@param Snapshot cluster
@param ServerStatus it
@template.layout(frame = frame, title = "Move " + it.name(), actions = @`
  <a class="button quiet" href="/servers/${it.name()}">Cancel</a>
`, body = @`
  @template.part.card(title = "What will happen", body = @`
    <p>
      ${it.name()} and its ${Text.count(cluster.users(it), "user")} leave ${it.owner()}. Clients behind a front end stay
      connected and notice only a pause. If the move fails, ${it.name()} stays where it is.
    </p>
  `)
  @template.part.card(title = "Where to", live = "targets", body = @`
    <ul class="lines">
      @for(Forecast move : Forecast.moves(cluster, it))
        <li>
          @template.part.badge(move.subject(), move.tone().css())
          <div class="${move.tone() == Tone.GOOD ? null : "muted"}">@template.part.prose(move.text())</div>
          @if(move.tone() == Tone.GOOD)
            @template.action(frame = frame, operation = MoveOperations.MoveServer.class, submit = "Move to " + move.subject(), look = null, then = "/servers/" + it.name(),
                with = Map.of("virtual-server", it.name(), "node", move.subject(), "wait", "false"))
          @endif
        </li>
      @else
        <li>The cluster has no other node.</li>
      @endfor
    </ul>
  `)
`)
