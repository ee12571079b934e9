@import java.util.Map
@import org.posthouse.operations.people.AccountWays
@import org.posthouse.operations.people.UserLockOperations
@param PageFrame frame
@param String path
@param String user
@param Paged<AccountWays.Listed> page
@param boolean own
@template.paged(path = path, page = page, label = "Find a kind, name or IP address", asYouType = false, body = @`
  @template.part.table(columns = "Kind|What|Made|From|Actions", rows = @`
    @for(var way : page.rows())
      !{String question = "Close this for good: " + way.what() + "?" + AccountWays.besides(way.kind()).map(more -> " " + Text.sentence(more)).orElse("");}
      <tr>
        <td class="whole">${way.kind().word().replace('-', ' ')}</td>
        <td><bdi>${way.what()}</bdi></td>
        <td class="whole">@if(way.origin().isPresent())${frame.time(way.origin().get().millis())}@else<span class="muted">not recorded</span>@endif</td>
        <td><bdi>${way.origin().map(origin -> origin.text(user)).orElse("")}</bdi></td>
        <td>
          @if(way.closable() && own)
            @template.part.rowButton(action = path + "/close", submit = "Close", name = "id", value = way.id(), confirm = question)
          @elseif(way.closable())
            <div class="actions">
              @template.action(frame = frame, operation = UserLockOperations.CloseWays.class, with = Map.of("address", user, "id", way.id()),
                  submit = "Close", look = "danger", confirm = question)
            </div>
          @elseif(own && way.kind().guardsSignIn())
            <div class="actions"><a class="button quiet" href="/account">Change…</a></div>
          @endif
        </td>
      </tr>
    @endfor
  `)
`)
