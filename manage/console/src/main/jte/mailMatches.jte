@import org.posthouse.operations.store.MailOperations
@param PageFrame frame
@param MailOperations.Found found
@param String verb
@param gg.jte.Content action
@if(!found.skipped().isEmpty())<p class="note warn">Left out, because they may do more than you: ${String.join(", ", found.skipped())}.</p>@endif
@if(found.count() == 0)
  <p class="card muted" role="status">No mail matches.</p>
@else
  @template.part.card(title = Text.mail(found.count(), found.bytes(), found.users()) + " " + verb,
      lead = found.count() > found.messages().size() ? "Only the newest " + found.messages().size() + " are listed." : "", body = @`
    ${action}
    @template.part.table(columns = "Message|Where|Received|Size", rows = @`
      @for(var message : found.messages())
        <tr>
          <td>
            <a href="${Text.url("/search/message", "user", message.user(), "id", message.id())}">${MailSearchPages.title(message)}</a>
            <small>from ${message.from()}</small>
          </td>
          <td class="wide">${Text.address(message.user())} @if(message.held())@template.state("held")@endif <small>${message.folder()}</small></td>
          <td><time>${frame.time(message.dateSeconds() * 1000)}</time></td>
          <td class="whole minor">${Text.bytes(message.size())}</td>
        </tr>
      @endfor
    `)
  `)
@endif
