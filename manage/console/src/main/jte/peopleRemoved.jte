@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage
@import org.posthouse.operations.people.UserOperations
@param PageFrame frame
@param Paged<DirectoryImage.Removed> page
@template.peopleLayout(frame = frame, page = page, columns = "Address|Removed|Mail is kept|Actions", rows = @`
  @for(var removed : page.rows())
    <tr>
      <td>${Text.address(removed.user().address())}</td>
      <td>${frame.time(removed.at())}</td>
      <td>${removed.until() == 0 ? "for good" : "until " + frame.time(removed.until())}</td>
      <td><div class="actions">
        @template.action(frame = frame, operation = UserOperations.Restore.class, with = Map.of("address", removed.user().address()), submit = "Restore")
      </div></td>
    </tr>
  @endfor
`)
