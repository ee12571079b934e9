@import java.util.Map
@import org.posthouse.operations.store.RetentionOperations
@param PageFrame frame
@param String verb
@param Map<String, String> form
@param FormTask task
!{String rule = (form.get("folder").equals("*") ? "all folders" : form.get("folder")) + " of " + (form.get("for").isEmpty() ? "everybody" : form.get("for"));}
!{String term = form.get("days").matches("[0-9]{1,9}") ? Text.count(Long.parseLong(form.get("days")), "day") : form.get("days");}
!{String lead = switch (verb) {
  case "set" -> "Delete mail after " + term + " in " + rule + ".";
  case "remove" -> "Remove the rule for " + rule + ". A wider rule may then apply.";
  default -> "What the rules will delete within " + term + ".";
};}
@template.layout(frame = frame, title = "Retention", lead = lead, actions = @`
  <a class="button quiet" href="/retention">Back to the rules</a>
`, body = @`
  @template.formTask(frame = frame, task = task, doing = form.get("yes").isEmpty() ? "Counting" : "Saving", body = @`
    !{var effect = task.as(RetentionOperations.Effect.class);}
    !{String summary = effect.messages() == 0 ? "No mail is old enough to be deleted"
        : Text.mail(effect.messages(), effect.bytes(), effect.users()) + (effect.applied() ? " will be deleted within minutes" : " would be deleted");}
    @if(effect.applied())<p class="note good" role="status">The change is saved.</p>@endif
    @template.part.card(title = summary, body = @`
      @if(task.complete() && !effect.applied() && !verb.equals("preview"))
        @template.part.form(action = frame.path(), submit = verb.equals("set") ? "Set the rule" : "Remove the rule",
            look = effect.messages() == 0 ? null : "danger", confirm = effect.messages() == 0 ? null : summary + ". Go on?", body = @`
          <p class="muted">Nothing changes until you confirm.</p>
          @template.part.hidden(Map.of("for", form.get("for"), "folder", form.get("folder"), "days", form.get("days"), "yes", "true", "task", task.id()))
        `)
      @endif
      @if(effect.messages() > 0)
        @template.part.table(columns = "User|Rule|Messages|Size", rows = @`
          @for(var row : effect.expiring())
            <tr>
              <td>${Text.address(row.user())}</td>
              <td>${row.folder()}, ${Text.count(row.days(), "day")}</td>
              <td>${Text.number(row.messages())}</td>
              <td>${Text.bytes(row.bytes())}</td>
            </tr>
          @endfor
        `)
        @if(effect.expiring().stream().mapToLong(row -> row.messages()).sum() < effect.messages())
          <p class="muted">These are the ${effect.expiring().size()} with the most messages.</p>
        @endif
      @endif
    `)
  `)
  @if(verb.equals("set") && form.get("yes").isEmpty())
    <details class="card">
      <summary>Change the rule</summary>
      @template.retentionForm(frame, form)
    </details>
  @endif
`)
