@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.http.Passkey
@import org.posthouse.http.SecondFactors
@param PageFrame frame
@param ClusterImage image
@param User user
@param String whyNoPasskeys
!{var passkeys = Passkey.of(image, user);}
@template.part.card(title = "Passkeys", lead = "Sign in with your fingerprint, face, PIN or security key. A passkey is also a second factor.", body = @`
  @if(!passkeys.isEmpty())
    @template.part.table(columns = "Name|Added|Last used", rows = @`
      @for(Passkey each : passkeys)<tr>@template.passkeyCells(frame, each)</tr>@endfor
    `)
  @endif
  @template.part.passkeyForm(action = "/account/passkeys", submit = "Add a passkey", whyNot = whyNoPasskeys, body = @`
    @if(!SecondFactors.has(image, user))<p class="note warn">Once you have one, your mail programs need an app password in place of your password.</p>@endif
    <div class="fields">
      @template.part.field(label = "Name of the passkey", name = "name")
      @template.part.password()
    </div>
  `)
  @if(!passkeys.isEmpty())
    <details>
      <summary>Revoke a passkey</summary>
      @template.part.form(action = "/account/passkeys/revoke", submit = "Revoke the passkey", look = "danger", body = @`
        <div class="fields">
          <label>Passkey <select name="name">@for(Passkey each : passkeys)<option value="${each.id()}">${each.name()}</option>@endfor</select></label>
          @template.part.password()
        </div>
      `)
    </details>
  @endif
`)
