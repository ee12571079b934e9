@import java.util.Map
@import org.posthouse.operations.cluster.FrontEndOperations
@param PageFrame frame
@param Snapshot cluster
@template.layout(frame = frame, title = "Front ends", lead = "They hold the clients’ connections, also through a failover.", live = true, body = @`
  @if(!cluster.missingFrontEnds().isEmpty())
    <p class="note bad">Not heard from for a long time: ${String.join(", ", cluster.missingFrontEnds())}.</p>
  @endif
  <div class="card">
    @template.part.table(columns = "Name|State|Clients|Ports|Actions", empty = cluster.status().frontEnds().isEmpty(),
        otherwise = "No front end is in touch with the cluster.", rows = @`
      @for(var frontEnd : cluster.status().frontEnds())
        <tr>
          <td class="whole"><strong>${frontEnd.name()}</strong> <small>${frontEnd.address()}${frontEnd.site().isEmpty() ? "" : ", site " + frontEnd.site()}</small></td>
          <td>
            @template.state(frontEnd.state())
            @if(frontEnd.drained())@template.state(frontEnd.connections() > 0 ? "draining" : "drained")@endif
          </td>
          <td>${Text.number(frontEnd.connections())}</td>
          <td>
            @for(var port : frontEnd.ports().entrySet())
              <span class="role">${port.getKey()} ${port.getValue()}</span>
            @endfor
          </td>
          <td><div class="actions">
            @if(frontEnd.drained())
              @template.action(frame = frame, operation = FrontEndOperations.Resume.class, with = Map.of("name", frontEnd.name(), "wait", "false"), submit = "Resume")
            @elseif(frame.offers(FrontEndOperations.Drain.class))
              <a class="button quiet" href="/front-ends/${frontEnd.name()}/drain" aria-label="Drain ${frontEnd.name()}">Drain…</a>
            @endif
          </div></td>
        </tr>
      @endfor
    `)
  </div>
  @if(!cluster.status().publicAddresses().isEmpty())
    @template.part.card(title = "Public addresses", body = @`
      <ul class="lines">
        @for(var address : cluster.status().publicAddresses())
          <li>
            <div>${address.address()} <small>${address.trouble()}</small></div>
            @template.part.badge(address.held() ? "on " + address.holder() : "not held", address.held() ? "good" : "bad")
          </li>
        @endfor
      </ul>
    `)
  @endif
`)
