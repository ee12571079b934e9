@import java.util.List
@import org.posthouse.monitoring.Trouble
@param PageFrame frame
@param Snapshot cluster
@param List<Trouble> troubles
@param List<Chart> tiles
@param String advice
!{Headline headline = Headline.of(cluster, troubles);}
@template.layout(frame = frame, title = "Overview", live = true, body = @`
  <div role="status">
    <div class="card headline ${headline.tone().css()}">
      <div><h2>${headline.title()}</h2><p>${headline.detail()}</p></div>
    </div>
  </div>
  <div>
    @if(!troubles.isEmpty())
      @template.part.card(title = "What needs you", body = @`
        @for(Trouble trouble : troubles)
          <div class="finding">
            <h3>@template.state(trouble.severity().text()) ${trouble.what()}</h3>
            <p class="muted">${trouble.since() > 0 ? "Since " + frame.time(trouble.since()) + ". " : ""}${Text.sentence(trouble.means())}</p>
            <p>@template.part.prose(Text.sentence(trouble.remedy()))</p>
          </div>
        @endfor
      `)
    @endif
    @if(!advice.isEmpty())
      @template.part.card(title = "Spam is not filtered", body = @`<p>@template.part.prose(advice) <a href="/spam">See the engines</a></p>`)
    @endif
    @if(!cluster.status().growthAdvice().isEmpty())
      @template.part.card(title = "Spreading the load", body = @`<p>@template.part.prose(cluster.status().growthAdvice())</p>`)
    @endif
    @for(var server : cluster.status().virtualServers())
      @template.moveProgress(server)
    @endfor
  </div>
  <div class="tiles">
    @for(Chart tile : tiles)
      <a class="card" href="/charts">
        <small>${tile.series().title()}</small>
        <span><strong>${tile.label(tile.latest())}</strong> <small>${tile.unit()}</small></span>
        @if(tile.hasTrend())@template.plot(tile, false)@endif
      </a>
    @endfor
  </div>
  <div class="columns">
    @template.part.card(title = "What runs where", body = @`
      <ul class="lines">
        @for(var node : cluster.status().nodes())
          <li>
            <a href="/nodes/${node.name()}">${node.name()}</a>
            <div>@template.nodeRoles(cluster, node.name())</div>
            @template.nodeState(node)
          </li>
        @endfor
      </ul>
    `)
    @template.part.card(title = "What the next loss would do", body = @`@template.forecasts(Forecast.losses(cluster))`)
  </div>
  @template.recentEvents(frame = frame, cluster = cluster)
`)
