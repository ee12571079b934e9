@param PageFrame frame
@template.layout(frame = frame, title = "Forgotten password", body = @`
  <div class="card">
    <p>We send a link to your second address. If you have not named one, ask your administrator.</p>
    @template.part.form(action = "/sign-in/forgot", submit = "Send the link", body = @`
      @template.part.field(label = "Mail address", name = "address", autocomplete = "username", hint = "The one that you sign in with.")
    `)
  </div>
  <a href="/sign-in?mail=1">Back to the sign-in</a>
`)
