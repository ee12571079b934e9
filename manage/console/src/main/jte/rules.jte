@import static org.posthouse.admin.Permission.MANAGE_CLUSTER
@import java.util.List
@import java.util.Map
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.operations.flow.SieveOperations
@param PageFrame frame
@param ClusterImage image
@param List<SieveOperations.Listed> scripts
@template.flowLayout(frame = frame, about = "Sieve scripts that run before and after each user’s own. They apply once saved.", body = @`
  @if(frame.may(MANAGE_CLUSTER))
    @template.scriptAdd(frame = frame, fields = @`
      <label>
        Runs
        <select name="owner">
          <option value="before">before users’ rules</option>
          <option value="after">after users’ rules</option>
          <option value="global">when included</option>
        </select>
      </label>
      @template.part.select(label = "Domain", name = "domain", none = "All domains",
          options = image.directory().domains().values().stream().filter(domain -> domain.aliasOf().isEmpty()).map(domain -> domain.name()).toList())
    `)
  @endif
  <div class="card">
    @template.part.table(columns = "Script|Runs|Size|Actions", empty = scripts.isEmpty(), otherwise = "There are none. Users’ own rules are under People.", rows = @`
      @for(var script : scripts)
        <tr>
          <td>${script.name()}</td>
          <td>${RulePages.stage(script)}</td>
          <td>${Text.bytes(script.size())}</td>
          <td><div class="actions">
            @if(frame.may(MANAGE_CLUSTER))
              <a class="button quiet" href="${Text.url("/flow/script", "owner", script.owner(), "name", script.name())}">Edit…</a>
              @template.action(frame = frame, operation = SieveOperations.Delete.class, with = Map.of("owner", script.owner(), "name", script.name()),
                  submit = "Delete", look = "danger", confirm = "Delete the script " + script.name() + "?")
            @endif
          </div></td>
        </tr>
      @endfor
    `)
  </div>
`)
