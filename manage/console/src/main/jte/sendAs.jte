@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage
@import org.posthouse.directory.Grantee
@import org.posthouse.operations.people.SendAsOperations
@param PageFrame frame
@param DirectoryImage directory
@param String address
!{var delegates = directory.delegation(address).delegates();}
@template.part.card(title = "Delegates", lead = "They may send from this address. That gives them no access to its mail.", body = @`
  @template.part.table(columns = "Delegate|Kind|Sends|Actions", empty = delegates.isEmpty(), rows = @`
    @for(var each : delegates.entrySet())
      !{var delegate = Grantee.of(directory, each.getKey());}
      <tr>
        <td>${delegate.name()}</td>
        <td>${delegate.description()}</td>
        <td>${TeamPages.words(each.getValue())}</td>
        <td><div class="actions">
          @template.action(frame = frame, operation = SendAsOperations.Revoke.class, submit = "Revoke", confirm = "Revoke the grant of " + delegate.name() + "?",
              with = Map.of("address", address, delegate.ldap() ? "ldap-group" : "delegate", delegate.name()))
        </div></td>
      </tr>
    @endfor
  `)
  @template.action(frame = frame, operation = SendAsOperations.Grant.class, with = Map.of("address", address), submit = "Grant", body = @`
    @template.granteeFields(frame = frame, directory = directory, label = "New delegates", name = "delegate[]", groupLabel = "LDAP group of delegates")
    @template.part.checkbox(label = "Only on its behalf: recipients see who wrote", name = "on-behalf")
  `)
`)
