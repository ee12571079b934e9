@import java.util.Map
@import org.posthouse.operations.JsonCall
@import org.posthouse.operations.disclosure.AccessRequestOperations
@import org.posthouse.operations.store.EraseOperations
@import org.posthouse.operations.store.MailOperations
@param PageFrame frame
@param Map<String, String> form
@param FormTask task
!{String address = form.get("address"); boolean access = form.get("request").equals(DataRequestPages.ACCESS);}
!{gg.jte.Content confirm = @`
  @if(task.complete())
    @template.part.form(action = DataRequestPages.PATH + "/erase", submit = "Erase now", look = "danger", confirm = "Erase this for good? It cannot be undone.", body = @`
      @template.part.hidden(form)
      <input type="hidden" name="task" value="${task.id()}">
    `)
  @endif
`;}
@template.layout(frame = frame, title = access ? "Request for access" : "Request for erasure", lead = "About " + address + ".", actions = @`
  <a class="button quiet" href="${DataRequestPages.PATH}">Back</a>
`, body = @`
  @template.formTask(frame = frame, task = task, doing = "Searching", body = @`
    @if(access)
      !{var found = task.as(AccessRequestOperations.Found.class);}
      @if(!found.gaps().isEmpty())<p class="note warn">Not all was searched: ${String.join("; ", found.gaps())}.</p>@endif
      @template.part.card(title = "Found", lead = "Searched for " + String.join(", ", found.addresses()) + (found.user().isEmpty() ? "." : ", with the whole account of " + found.user() + "."), body = @`
        <dl>
          @for(var each : found.counts())<dt>${Character.toUpperCase(each.kind().charAt(0)) + each.kind().substring(1)}</dt><dd>${Text.number(each.count())}</dd>@endfor
        </dl>
        <p>Review the archive before you hand it out: it has other people’s mail, and quarantined messages may contain viruses.</p>
        @if(found.bytes() > JsonCall.BYTES_MAX)
          <p class="note warn">This is ${Text.bytes(found.bytes())}, and the console delivers up to 32 MB after compression. An operator can save any size with <code>posthouse access-request</code>.</p>
        @endif
        <p><a class="button" href="${Text.url(DataRequestPages.PATH + "/archive.zip", "address", address)}">Download the archive</a></p>
      `)
    @elseif(form.get("request").equals(DataRequestPages.ACCOUNT))
      !{var account = task.as(EraseOperations.Account.class);}
      @template.part.card(title = "The account " + account.person(), body = @`
        @if(account.state().equals("none"))
          <p>No such account is kept. You can erase what may be left of a former one.</p>
        @else
          <p>This ${account.state().equals("removed") ? "removed " : ""}user has ${Text.count(account.messages(), "message")} (${Text.bytes(account.bytes())}).
            The account would be erased with its mail, events, contacts and settings. What others have of it stays.</p>
        @endif
        @if(!account.others().isEmpty())<p class="note warn">Other removed users had this address. Erase each by its name: ${String.join(", ", account.others())}.</p>@endif
        @if(account.held())<p class="note warn">A legal hold keeps the account, so nothing can be erased.</p>@else${confirm}@endif
      `)
    @else
      <div class="card">
        <p>This erases each message that names the address when you confirm. That includes queues and quarantines, which are not listed here. Events, contacts and public folders stay.</p>
        ${confirm}
      </div>
      @template.mailMatches(frame = frame, found = task.as(MailOperations.Found.class), verb = "would be erased", action = @``)
    @endif
  `)
`)
