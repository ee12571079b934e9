@import java.util.Map
@import org.posthouse.operations.store.HoldOperations
@param PageFrame frame
@param HoldOperations.HeldUser hold
@param String problem
@template.layout(frame = frame, title = "Release the hold of " + Text.address(hold.user()), lead = hold.reason(), actions = @`
  <a class="button quiet" href="/holds">Cancel</a>
`, body = @`
  @template.part.problem(problem)
  @template.part.card(title = "What will be deleted", body = @`
    <p>The deleted mail that this hold has preserved: <strong>${HoldPages.preserved(hold)}</strong>.</p>
    @if(hold.removed())
      <p class="note warn">This user is removed. Without the hold, the whole mailbox is deleted too once its time has run out, which may be at once.</p>
    @endif
    @template.part.form(action = "/search", submit = "List this mail", look = "quiet", body = @`
      @template.part.hidden(Map.of("whose", HoldPages.name(hold), "folder", hold.removed() ? "" : "Held"))
    `)
  `)
  <div class="columns">
    @if(!hold.state().equals("released"))
      @template.part.card(title = "In 14 days", lead = "Until then the hold stays in force, and you can take the release back.", body = @`
        @template.action(frame = frame, operation = HoldOperations.Release.class, with = Map.of("user", HoldPages.name(hold)), then = "/holds", submit = "Release", look = null)
      `)
    @endif
    @if(problem.isEmpty())
      @template.part.card(title = "At once", lead = "This cannot be undone.", body = @`
        @template.action(frame = frame, operation = HoldOperations.Release.class, with = Map.of("user", HoldPages.name(hold), "delete-now", "true"), then = "/holds",
            submit = "Release and delete now", look = "danger", confirm = "End the hold of " + hold.user() + ", and delete " + HoldPages.preserved(hold) + " for good?")
      `)
    @endif
  </div>
`)
