@import java.util.Map
@import java.util.Optional
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.operations.flow.ConnectorOperations
@param PageFrame frame
@param ClusterImage image
!{var connectors = image.mailFlow().connectors().values();}
@template.flowLayout(frame = frame, about = "Smart hosts, routes by sender, and domains for which this is the backup MX.", body = @`
  @if(frame.offers(ConnectorOperations.Add.class))
    <details class="card">
      <summary>Add a connector</summary>
      @template.action(frame = frame, operation = ConnectorOperations.Add.class, submit = "Save", look = null, body = @`
        @template.part.field(label = "Name", name = "name")
        @template.connectorFields(Optional.empty())
      `)
    </details>
  @endif
  <div class="card">
    @template.part.table(columns = "Connector|Kind|What it does|Actions", empty = connectors.isEmpty(), otherwise = "There are none.", rows = @`
      @for(var connector : connectors)
        <tr>
          <td class="whole">${connector.name()}</td>
          <td>@template.state(connector.kind().text())</td>
          <td>${Text.sentence(connector.summary())} <small>${Text.some(connector.recipients())}</small></td>
          <td><div class="actions">
            @if(frame.offers(ConnectorOperations.Add.class) && !connector.oauth())
              <a class="button quiet" href="${Text.url("/flow/connector", "name", connector.name())}">Edit…</a>
            @endif
            @template.action(frame = frame, operation = ConnectorOperations.Remove.class, with = Map.of("name", connector.name()), submit = "Remove",
                confirm = "Remove the connector " + connector.name() + "?")
          </div></td>
        </tr>
      @endfor
    `)
  </div>
`)
