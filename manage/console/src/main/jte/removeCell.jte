@import java.util.Map
@import org.posthouse.operations.OperationRequest
@param PageFrame frame
@param Class<? extends OperationRequest<?>> operation
@param Map<String, String> with
@param String what
@param gg.jte.Content before = null
<td><div class="actions">
  ${before}
  @template.action(frame = frame, operation = operation, with = with, submit = "Remove", confirm = "Remove " + what + "?")
</div></td>
