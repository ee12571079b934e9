@param PageFrame frame
@param Snapshot cluster
!{var quorum = cluster.status().cluster().quorum();}
@template.layout(frame = frame, title = "Nodes", lead = "The machines that keep the mail.", live = true, body = @`
  <div class="card">
    @template.part.table(columns = "Name|State|Virtual servers|Vote|Disk", rows = @`
      @for(var node : cluster.status().nodes())
        <tr>
          <td><a href="/nodes/${node.name()}">${node.name()}</a> <small>${node.address()}${node.site().isEmpty() ? "" : ", site " + node.site()}</small></td>
          <td>@template.nodeState(node)</td>
          <td>@template.nodeRoles(cluster, node.name())</td>
          <td>${node.name().equals(cluster.status().cluster().coordinator()) ? "coordinator" : node.votes() ? "yes" : "no"}</td>
          <td>@template.disk(node)</td>
        </tr>
      @endfor
    `)
  </div>
  <p class="${quorum.held() ? "muted" : "note bad"}">${quorum.alive()} of ${Text.count(quorum.voters(), "vote")} present; a quorum needs ${quorum.needed()}.</p>
`)
