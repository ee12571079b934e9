@import java.util.Map
@import org.posthouse.operations.store.ActivityOperations
@param PageFrame frame
@param ActivityPages.Subject subject
@param ActivityOperations.Undone plan
@param String login
@param String since
@template.activityLayout(frame = frame, subject = subject, gaps = plan.gaps(), body = @`
  <div class="card">
    <form method="get" action="${subject.path()}/undo" class="fields">
      @template.part.hidden(Map.of("address", subject.user().address()))
      @template.part.field(label = "Login or IP address", name = "login", value = login)
      <label>Since <input type="datetime-local" name="since" step="1" value="${since}" required></label>
      <button type="submit" class="quiet">Show the plan</button>
    </form>
  </div>
  @if(!plan.conflicts().isEmpty())
    @template.part.card(title = "What cannot be taken back", body = @`@template.activityFindings(plan.conflicts())`)
  @endif
  @template.part.card(title = "The plan", lead = "New mail, and what other logins have changed, stays as it is.", body = @`
    @if(plan.changes().isEmpty())
      <p class="empty">There is nothing to take back.</p>
    @else
      @template.activityFindings(plan.changes())
      @template.part.form(action = subject.path() + "/undo", submit = "Take these changes back", body = @`
        @template.part.hidden(Map.of("address", subject.user().address(), "login", login, "since", since))
      `)
    @endif
  `)
`)
