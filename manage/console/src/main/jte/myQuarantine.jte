@import com.fasterxml.jackson.databind.JsonNode
@import org.posthouse.http.Account
@param PageFrame frame
@param java.util.List<JsonNode> held
@template.layout(frame = frame, title = "Held mail", lead = "The newest messages in quarantine for you. You can release spam; for the rest, ask an administrator.", body = @`
  <div class="card">
    @template.part.table(columns = "Subject|From|Received|Why|Actions", empty = held.isEmpty(), otherwise = "Nothing is held for you.", rows = @`
      @for(JsonNode message : held)
        <tr>
          <td><bdi>${message.path("subject").asText()}</bdi></td>
          <td><bdi>${message.path("from").asText()}</bdi></td>
          <td>${frame.time(message.path("seconds").asLong() * 1000)}</td>
          <td>@template.part.badge(text = message.path("kind").asText(), tone = Account.releasable(message) ? "warn" : "bad")</td>
          <td>@if(Account.releasable(message))@template.part.rowButton(action = "/my/quarantine/release", submit = "Release", name = "id", value = message.path("id").asText())@endif</td>
        </tr>
      @endfor
    `)
  </div>
`)
