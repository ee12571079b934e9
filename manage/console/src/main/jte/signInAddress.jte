@param PageFrame frame
@param String key
@param String address
@template.layout(frame = frame, title = "Second address", body = @`
  <div class="card">
    <p>If the password of ${address} is forgotten, a link for a new one will come to the address at which you got this link.</p>
    @template.part.form(action = "/sign-in/address", submit = "Confirm", body = @`
      <input type="hidden" name="key" value="${key}">
    `)
  </div>
`)
