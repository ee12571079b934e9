@import java.util.Map
@import org.posthouse.cluster.ClusterImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@param PageFrame frame
@param ClusterImage image
@param Paged<User> page
@param Map<String, UsageLookup.Row> usage
@template.peopleLayout(frame = frame, page = page, label = "Find an address or name", columns = "Address|Used|Quota|Last login|Virtual server", rows = @`
  @for(User user : page.rows())
    !{var figures = usage.getOrDefault(user.address(), UsageLookup.Row.UNKNOWN);}
    <tr>
      <td>
        <a href="${Text.url("/people/user", "address", user.address())}">${Text.address(user.address())}</a>
        @if(user.team())@template.state("team")@endif
        @if(user.team() ? !user.takesMail() : !user.enabled())@template.state(user.stateText())@endif
        @if(user.ldap().isPresent())@template.state("LDAP")@endif
        @if(!user.displayName().isEmpty())<small>${user.displayName()}</small>@endif
      </td>
      <td>@template.spaceUsed(user, figures)</td>
      <td class="minor">${user.quotaBytes() == 0 ? "none" : Text.bytes(user.quotaBytes())}</td>
      <td class="minor">${figures.login(frame)}</td>
      <td class="minor">${Text.server(image, user.virtualServer())}</td>
    </tr>
  @endfor
`)
