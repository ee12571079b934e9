@param PageFrame frame
@param boolean mail
@param boolean hasWebUrl
@param String whyNoPasskeys
@template.layout(frame = frame, title = "Sign in", body = @`
  <div class="card">
    @template.part.form(action = "/sign-in", submit = "Sign in", body = @`
      @if(mail)<input type="hidden" name="mail" value="1">@endif
      @template.part.field(label = "Mail address", name = "address", autocomplete = "username")
      @template.part.password(label = "Password")
    `)
  </div>
  @if(hasWebUrl)
    <div class="card">
      @template.part.passkeyForm(action = "/sign-in/passkey", submit = "Use a passkey", look = "quiet", whyNot = whyNoPasskeys, body = @`
        @if(mail)<input type="hidden" name="mail" value="1">@endif
      `)
    </div>
    <p><a href="/sign-in/forgot">Forgot your password?</a></p>
  @endif
  <p class="muted">Administrators can also run <code>posthouse console</code> for a link that signs them in.</p>
`)
