@param PageFrame frame
@param boolean mail
@param boolean passkey
@param String whyNoPasskeys
@template.layout(frame = frame, title = "Second factor", body = @`
  @if(passkey)
    <div class="card">
      @template.part.passkeyForm(action = "/sign-in/passkey", submit = "Use a passkey", whyNot = whyNoPasskeys, body = @`
        <input type="hidden" name="second" value="1">
        @if(mail)<input type="hidden" name="mail" value="1">@endif
      `)
    </div>
  @endif
  <div class="card">
    @template.part.form(action = "/sign-in/code", submit = "Continue", body = @`
      @if(mail)<input type="hidden" name="mail" value="1">@endif
      @template.part.field(label = "Code", name = "code", autocomplete = "one-time-code",
        hint = "The six digits from your authenticator app, or a recovery code.")
    `)
  </div>
  <a href="${mail ? "/sign-in?mail=1" : "/sign-in"}">Begin again</a>
`)
