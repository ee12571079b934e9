@import java.util.Comparator
@import java.util.List
@import java.util.Map
@import org.posthouse.monitoring.Alert
@import org.posthouse.monitoring.Receiver
@import org.posthouse.monitoring.Trouble
@import org.posthouse.operations.cluster.AlertOperations
@param PageFrame frame
@param List<Receiver> receivers
@param List<Alert> alerts
@template.layout(frame = frame, title = "Alerts", lead = "Who is told when something needs a person.", body = @`
  @if(frame.offers(AlertOperations.Add.class))
    <details class="card" open="${receivers.isEmpty()}">
      <summary>Add a receiver</summary>
      @template.action(frame = frame, operation = AlertOperations.Add.class, path = "/alerts", submit = "Save", look = null, body = @`
        @template.part.field(label = "Name", name = "name", hint = "Such as on-call. A receiver of the same name is replaced.")
        @template.part.field(label = "Mail address or webhook URL", name = "to", hint = "Choose an address outside this cluster. A URL is stored encrypted.")
        <label>
          Kind of webhook
          <select name="format">
            <option value="">by its URL</option>
            <option value="teams">Microsoft Teams workflow</option>
            <option value="google-chat">Google Chat</option>
            <option value="json">Slack, Mattermost or plain JSON</option>
          </select>
        </label>
        @template.part.checkbox(label = "Only critical alerts", name = "critical-only")
      `)
    </details>
  @endif
  @template.part.card(title = "Receivers", body = @`
    @template.part.table(columns = "Name|By|To|Gets|Actions", empty = receivers.isEmpty(), otherwise = "Nobody is told of alerts.", rows = @`
      @for(var receiver : receivers)
        <tr>
          <td>${receiver.name()}</td>
          <td class="whole">${receiver.kind()}</td>
          <td>${receiver.to()}</td>
          <td>${receiver.severity() == Trouble.Severity.CRITICAL ? "critical alerts" : "all alerts"}</td>
          <td><div class="actions">
            @template.action(frame = frame, operation = AlertOperations.SendTest.class, path = "/alerts/test", with = Map.of("name", receiver.name()), submit = "Send a test")
            @template.action(frame = frame, operation = AlertOperations.Remove.class, with = Map.of("name", receiver.name()), submit = "Remove",
                confirm = "Remove the receiver " + receiver.name() + "?")
          </div></td>
        </tr>
      @endfor
    `)
  `)
  @template.part.card(title = "Recent alerts", body = @`
    @template.part.table(columns = "Alert|State|Raised", empty = alerts.isEmpty(), otherwise = "There have been none.", rows = @`
      @for(Alert alert : alerts.stream().sorted(Comparator.comparing(Alert::firing).reversed()).limit(AlertPages.ALERTS_MAX).toList())
        <tr>
          <td>${alert.trouble().what()}</td>
          <td>@template.state(alert.state())</td>
          <td><time>${frame.time(alert.raised())}</time></td>
        </tr>
      @endfor
    `)
  `)
`)
