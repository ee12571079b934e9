@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.directory.Delegates
@import org.posthouse.operations.people.TeamMailboxOperations
@param PageFrame frame
@param ClusterImage image
@param Paged<User> page
@template.peopleLayout(frame = frame, page = page, label = "Find an address or name", columns = "Address|Users|Members send|Virtual server", above = @`
  @if(frame.offers(TeamMailboxOperations.Add.class))
    <details class="card">
      <summary>Add a team mailbox</summary>
      @template.action(frame = frame, operation = TeamMailboxOperations.Add.class, submit = "Save", look = null, then = frame.path(), body = @`
        @template.part.field(label = "Mailbox address", name = "address", hint = "It gets no password. Members use their own.")
        @template.part.field(label = "Name", name = "display-name", required = false, hint = "Such as Example Support. Webmail puts it into From.")
        @template.granteeFields(frame = frame, directory = image.directory(), label = "Members", name = "member[]", groupLabel = "LDAP group")
        @template.sendField(value = "as")
      `)
    </details>
  @endif
`, rows = @`
  @for(User team : page.rows())
    !{var delegation = image.directory().delegation(team.address());}
    <tr>
      <td>
        <a href="${Text.url("/people/user/access", "address", team.address())}">${Text.address(team.address())}</a>
        @if(!team.takesMail())@template.state("disabled")@endif
        @if(!team.displayName().isEmpty())<small>${team.displayName()}</small>@endif
      </td>
      <td>${Text.number(Delegates.users(image.directory(), delegation.members()).size())}</td>
      <td class="minor">${TeamPages.words(delegation.membersSend())}</td>
      <td class="minor">${Text.server(image, team.virtualServer())}</td>
    </tr>
  @endfor
`)
