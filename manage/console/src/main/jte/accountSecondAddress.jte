@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.http.SecondAddress
@import org.posthouse.http.WebUrl
@param ClusterImage image
@param User user
!{SecondAddress second = SecondAddress.of(image, user).orElse(null);}
@if(second != null || WebUrl.of(image, user).isPresent())
  @template.part.card(title = "Second address", lead = "If you forget your password, a link for a new one goes there.", body = @`
    @if(second != null)
      @template.part.table(columns = "Address|State|Actions", rows = @`
        <tr>
          <td>${second.address()}</td>
          <td>@template.part.badge(second.stateText(user), second.works(user) ? "good" : "warn")</td>
          <td><div class="actions">@template.part.form(action = "/account/second-address/remove", submit = "Remove", look = "danger")</div></td>
        </tr>
      `)
      @if(second.paused(user))<p class="note warn">Your password has changed. If this address is yours, save it again.</p>@endif
    @endif
    @template.part.form(action = "/account/second-address", submit = "Save the address", body = @`
      <div class="fields">
        @template.part.field(label = "Second address", name = "address", value = second == null ? null : second.address())
        @template.part.password()
      </div>
    `)
  `)
@endif
