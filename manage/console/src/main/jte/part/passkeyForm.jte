@param String action
@param String submit
@param String whyNot
@param String look = null
@param gg.jte.Content body
<%-- A form for passkeys.js, or the reason why there is none. --%>
@if(whyNot.isEmpty())
  <form method="post" action="${action}" hx-post="${action}" hx-trigger="answered" data-passkey="${action}/options">
    <input type="hidden" name="answer">
    ${body}
    <button type="submit" class="${look}">${submit}</button>
  </form>
@else
  <p class="muted">${whyNot}</p>
@endif
