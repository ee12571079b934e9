@import org.posthouse.operations.flow.SieveOperations
@param PageFrame frame
@param gg.jte.Content fields
<details class="card">
  <summary>Add a script</summary>
  @template.action(frame = frame, operation = SieveOperations.Put.class, path = "/scripts", submit = "Save", look = null, body = @`
    @template.part.field(label = "Name", name = "name")
    ${fields}
    @template.part.textarea(label = "Sieve script", name = "script", rows = 10, code = true, hint = "It is checked before it is saved.")
  `)
</details>
