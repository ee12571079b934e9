@import java.util.Map
@import java.util.Optional
@import org.posthouse.cluster.flow.Connector
@import org.posthouse.operations.flow.ConnectorOperations
@param PageFrame frame
@param Connector connector
@param Map<String, String> kept
@template.layout(frame = frame, title = "Edit " + connector.name(), lead = Text.sentence(connector.summary()), actions = @`
  <a class="button quiet" href="/flow/connectors">Cancel</a>
`, body = @`
  <div class="card">
    @template.action(frame = frame, operation = ConnectorOperations.Add.class, with = kept, then = "/flow/connectors", submit = "Save", look = null, body = @`
      @template.connectorFields(Optional.of(connector))
    `)
  </div>
`)
