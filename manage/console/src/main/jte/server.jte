@import java.util.List
@import java.util.Map
@import org.posthouse.agent.StatusReport.ServerStatus
@import org.posthouse.cluster.Disk
@import org.posthouse.cluster.GroupState
@import org.posthouse.cluster.ResourceState
@import org.posthouse.operations.cluster.GroupOperations
@import org.posthouse.operations.cluster.MoveOperations
@import org.posthouse.operations.cluster.ResourceOperations
@param PageFrame frame
@param Snapshot cluster
@param ServerStatus it
!{String users = Text.count(cluster.users(it), "user");}
!{var group = Map.of("group", it.name(), "wait", "false");}
!{boolean online = it.state() == GroupState.ONLINE;}
@template.layout(frame = frame, title = it.name(), lead = "Virtual server with " + users, live = true, actions = @`
  @if(!online)
    @template.action(frame = frame, operation = GroupOperations.Online.class, with = group, submit = "Bring online")
  @endif
  @if(it.state() != GroupState.OFFLINE)
    @template.action(frame = frame, operation = GroupOperations.Offline.class, with = group, submit = "Take offline", look = "danger",
        confirm = "Take " + it.name() + " offline? Mail stops for " + users + ".")
  @endif
  @if(frame.offers(MoveOperations.MoveServer.class))<a class="button" href="/servers/${it.name()}/move">Move…</a>@endif
`, body = @`
  <div role="status">
    <div class="card headline ${!online ? "bad" : it.survivesOwnerLoss() ? "good" : "warn"}">
      <div>
        <h2>${it.name()} is ${it.state().text().replace('-', ' ')}${it.owner().isEmpty() ? "" : " on " + it.owner()}</h2>
        <p>
          @if(online && it.survivesOwnerLoss())
            If ${it.owner()} dies, ${it.heir()} takes over.
          @else
            @template.part.prose(Text.sentence((online ? "It cannot fail over now: " : "") + it.reason()))
          @endif
        </p>
      </div>
    </div>
    @template.moveProgress(it)
  </div>
  <div class="columns">
    @template.part.card(title = "Resources", body = @`
      <ul class="lines">
        @for(var resource : it.resources())
          !{var named = Map.of("resource", it.name() + "/" + resource.name(), "wait", "false");}
          <li>
            <div>${resource.name()} @if(!resource.type().equals(resource.name()))<small>${resource.type()}</small>@endif</div>
            @template.state(resource.state().text())
            @if(resource.wanted() && resource.state() != ResourceState.FAILED)
              @template.action(frame = frame, operation = ResourceOperations.Offline.class, with = named, submit = "Stop",
                  confirm = "Take " + named.get("resource") + " offline, and all that depends on it?")
            @else
              @template.action(frame = frame, operation = ResourceOperations.Online.class, with = named, submit = "Start")
            @endif
          </li>
        @endfor
      </ul>
    `)
    @template.part.card(title = "Replicas", lead = Text.sentence(it.change()), body = @`
      @if(it.shared().isPresent())<p>None: the mail is in the shared folder <code>${it.shared().get().folder()}</code>.</p>@endif
      <ul class="lines">
        @for(var replica : it.replicas())
          !{String role = Snapshot.role(it, replica.node());}
          <li class="replica">
            <a href="/nodes/${replica.node()}">${replica.node()}</a>
            <div><span class="role ${role}">${role}</span> <small>${replica.note()}</small></div>
            @if(List.of("adding", "removing", "failed").contains(replica.role()))
              @template.state(replica.role())
            @endif
            @if(replica.catchUp().filter(progress -> progress.spaceNeeded() > 0).isPresent())
              @template.part.badge("needs " + Disk.bytes(replica.catchUp().get().spaceNeeded()) + " more", "warn")
            @elseif(replica.divergence().filter(divergence -> !divergence.stage().equals("refilled")).isPresent())
              @template.part.badge("differs", "bad")
            @elseif(replica.catchUp().isPresent())
              @template.part.badge("catching up", "plain")
            @elseif(replica.lag() < 0)
              @template.part.badge(replica.appliedIndex() < 0 ? "no answer" : "lag not known", "warn")
            @else
              @template.part.badge(text = replica.lag() == 0 ? "up to date" : Text.count(replica.lag(), "change") + " behind", tone = replica.lag() == 0 ? "good" : "plain")
            @endif
            @template.replicaCondition(frame, replica)
          </li>
        @endfor
      </ul>
    `)
  </div>
  @template.recentEvents(frame, cluster, it.name())
`)
