@import org.posthouse.operations.cluster.SiteOperations
@param PageFrame frame
@param Snapshot cluster
!{var sites = cluster.status().sites();}
@template.layout(frame = frame, title = "Sites", lead = "Machines that can be lost together. Replicas, heirs and votes spread over them.", body = @`
  <div id="sites" data-live="sites">
    <div class="card">
      @template.part.table(columns = "Site|Nodes|Front ends|If it is lost", empty = sites.isEmpty(), otherwise = "No machine has a site.", rows = @`
        @for(var site : sites)
          <tr>
            <td class="whole"><strong>${site.name()}</strong>@if(site.farCopy()) <small>far copy</small>@endif</td>
            <td>${site.nodes().isEmpty() ? "none" : String.join(", ", site.nodes())}</td>
            <td>${site.frontEnds().isEmpty() ? "none" : String.join(", ", site.frontEnds())}</td>
            <td><div>
              @template.part.badge(site.survivesLoss() ? "survived" : "not survived", site.survivesLoss() ? "good" : "warn")
              @for(var problem : site.problems())
                <p>${problem.reason()}. @template.part.prose(problem.remedy())</p>
              @endfor
            </div></td>
          </tr>
        @endfor
      `)
    </div>
    @for(var site : sites)
      @if(site.farCopy())
        @template.part.card(title = "Far copy " + site.name(), body = @`
          @template.part.table(columns = "Virtual server|Node|Copy", rows = @`
            @for(var copy : site.copies())
              <tr><td>${copy.virtualServer()}</td><td>${copy.node()}</td><td>${copy.text()}</td></tr>
            @endfor
          `)
          <p class="muted">@template.part.prose("If the other sites are lost, run 'posthouse site switch' on each of these nodes.")</p>
        `)
      @endif
    @endfor
  </div>
  @if(frame.offers(SiteOperations.Assign.class))
    <div class="columns">
      @template.part.card(title = "Put machines into a site", body = @`
        @template.action(frame = frame, operation = SiteOperations.Assign.class, submit = "Set site", look = null, body = @`
          @template.part.field(label = "Site", name = "site", hint = "A new name, or one from above.")
          @template.part.field(label = "Nodes", name = "node[]", required = false, hint = "Such as n1, n2. Spreading starts when every node has a site.")
          @template.part.field(label = "Front ends", name = "front-end[]", required = false)
          <label>
            Kind
            <select name="far-copy">
              <option value="">as it is</option>
              <option value="false">ordinary site</option>
              <option value="true">far copy: gets all mail, never votes or owns</option>
            </select>
          </label>
        `)
      `)
      @template.part.card(title = "Take machines out of their site", body = @`
        @template.action(frame = frame, operation = SiteOperations.Unset.class, submit = "Unset site", body = @`
          @template.part.field(label = "Nodes to take out", name = "node[]", required = false, hint = "While a node has none, nothing is spread.")
          @template.part.field(label = "Front ends to take out", name = "front-end[]", required = false)
        `)
      `)
    </div>
  @endif
`)
