@import java.util.List
@param Snapshot cluster
@param String node
@for(String role : List.of("owner", "heir", "replica", "witness", "far-copy"))
  @for(var server : cluster.status().virtualServers())
    @if(Snapshot.role(server, node).equals(role))
      <span class="role ${role}">${server.name()} ${role}</span>
    @endif
  @endfor
@endfor
