@import java.util.Map
@import org.posthouse.cluster.directory.Forward
@import org.posthouse.operations.people.ForwardOperations
@param PageFrame frame
@param Forward forward
@template.layout(frame = frame, title = Text.address(forward.address()), lead = "A user’s forward.", actions = @`
  <a class="button quiet" href="/addresses/forwards">Cancel</a>
`, body = @`
  <div class="card">
    @template.action(frame = frame, operation = ForwardOperations.Replace.class, with = Map.of("user", forward.address()), then = "/addresses/forwards",
        submit = "Save", look = null, body = @`
      @template.targetsField(forward.targets())
      @template.part.checkbox(label = "Keep a copy in the mailbox", name = "keep-copy", checked = forward.keepCopy())
    `)
  </div>
`)
