@param PageFrame frame
@param String key
@param String address
@template.layout(frame = frame, title = "Set your password", body = @`
  <div class="card">
    @template.part.form(action = "/sign-in/password", submit = "Set the password", body = @`
      <input type="hidden" name="key" value="${key}">
      <label>Mail address <input value="${address}" autocomplete="username" readonly></label>
      @template.part.field(label = "New password", name = "new", type = "password", autocomplete = "new-password", hint = "At least 10 characters.")
      @template.part.field(label = "New password again", name = "again", type = "password", autocomplete = "new-password")
    `)
  </div>
`)
