@import java.util.Map
@import org.posthouse.agent.StatusReport.FrontEndStatus
@import org.posthouse.operations.cluster.FrontEndOperations
@param PageFrame frame
@param Snapshot cluster
@param FrontEndStatus it
!{var others = cluster.openFrontEnds().stream().filter(name -> !name.equals(it.name())).toList();}
@template.layout(frame = frame, title = "Drain " + it.name(), lead = "Before maintenance, send its clients elsewhere.", actions = @`
  <a class="button quiet" href="/front-ends">Cancel</a>
`, body = @`
  @template.part.card(title = "What will happen", body = @`
    <p>
      ${it.name()} takes no new clients until you resume it. It has ${Text.count(it.connections(), "connection")} now:
      senders finish their message, and mail programs are asked to reconnect after the grace period.
    </p>
    @if(others.isEmpty())
      <p class="note bad">No other front end is open. Mail programs and other servers will not be able to connect.</p>
    @else
      <p>Still open: ${String.join(", ", others)}.@if(!it.holds().isEmpty()) ${it.name()} hands over ${String.join(", ", it.holds())}.@endif</p>
    @endif
    @template.action(frame = frame, operation = FrontEndOperations.Drain.class, with = Map.of("name", it.name(), "wait", "false"),
        submit = "Drain " + it.name(), look = others.isEmpty() ? "danger" : null, then = "/front-ends", body = @`
      @template.part.field(label = "Grace period in seconds", name = "after", type = "number", value = "600")
    `)
  `)
`)
