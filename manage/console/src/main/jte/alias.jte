@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage
@import org.posthouse.operations.people.AliasOperations
@param PageFrame frame
@param DirectoryImage.Alias alias
@template.layout(frame = frame, title = Text.address(alias.address()),
    lead = alias.address().startsWith("@") ? "Takes the mail for addresses that nobody has." : "An alias.", actions = @`
  <a class="button quiet" href="/addresses">Cancel</a>
`, body = @`
  <div class="card">
    @template.action(frame = frame, operation = AliasOperations.Replace.class, with = Map.of("alias", alias.address()), then = "/addresses", submit = "Save", look = null, body = @`
      @template.targetsField(alias.targets())
    `)
  </div>
`)
