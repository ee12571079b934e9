@import java.util.List
@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.operations.flow.SieveOperations
@param PageFrame frame
@param User user
@param List<SieveOperations.Listed> scripts
@template.userLayout(frame = frame, user = user, body = @`
  @for(var error : scripts.stream().flatMap(script -> script.lastError().stream()).toList())
    <p class="note warn">${error.script()} failed in line ${error.line()} (${frame.time(error.seconds() * 1000)}), and the message was kept: ${error.cause()}</p>
  @endfor
  @if(frame.offers(SieveOperations.Put.class))
    @template.scriptAdd(frame = frame, fields = @`
      <input type="hidden" name="owner" value="${user.address()}">
      @template.part.checkbox("Make it the one active script", "activate", scripts.isEmpty())
    `)
  @endif
  <div class="card">
    @template.part.table(columns = "Script|State|Size|Actions", empty = scripts.isEmpty(), otherwise = "This user has no Sieve scripts.", rows = @`
      @for(var script : scripts)
        <tr>
          <td>${script.name()}</td>
          <td>@template.part.badge(script.active() ? "active" : "inactive", script.active() ? "good" : "plain")</td>
          <td>${Text.bytes(script.size())}</td>
          <td><div class="actions">
            @if(frame.offers(SieveOperations.Put.class))
              <a class="button quiet" href="${Text.url("/people/user/script", "address", user.address(), "name", script.name())}">Edit…</a>
            @endif
            @if(script.active())
              @template.action(frame = frame, operation = SieveOperations.Deactivate.class, with = Map.of("user", user.address()), submit = "Deactivate")
            @else
              @template.action(frame = frame, operation = SieveOperations.Activate.class, with = Map.of("user", user.address(), "name", script.name()), submit = "Activate")
              @template.action(frame = frame, operation = SieveOperations.Delete.class, with = Map.of("owner", user.address(), "name", script.name()),
                  submit = "Delete", look = "danger", confirm = "Delete the script " + script.name() + "?")
            @endif
          </div></td>
        </tr>
      @endfor
    `)
  </div>
`)
