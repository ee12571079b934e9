@import java.util.Map
@import org.posthouse.operations.flow.SieveOperations
@param PageFrame frame
@param String owner
@param String name
@param String source
@param String back
@template.layout(frame = frame, title = "Edit " + name, lead = owner.contains("@") ? "A script of " + Text.address(owner) + "." : "An administrators’ script (" + owner + ").", actions = @`
  <a class="button quiet" href="${back}">Cancel</a>
`, body = @`
  <div class="card">
    @template.action(frame = frame, operation = SieveOperations.Put.class, path = "/scripts", with = Map.of("owner", owner, "name", name, "replace", "true"),
        then = back, submit = "Save", look = null, body = @`
      @template.part.textarea(label = "Sieve script", name = "script", value = source, rows = 20, code = true, hint = "It is checked before it is saved.")
    `)
  </div>
`)
