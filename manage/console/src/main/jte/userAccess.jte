@import java.util.Map
@import org.posthouse.cluster.directory.DirectoryImage
@import org.posthouse.cluster.directory.DirectoryImage.User
@import org.posthouse.directory.Grantee
@import org.posthouse.operations.people.TeamMailboxOperations
@param PageFrame frame
@param DirectoryImage directory
@param User user
!{var team = directory.delegation(user.address());}
!{var who = Map.of("address", user.address());}
@template.userLayout(frame = frame, user = user, body = @`
  @if(user.team())
    @template.part.card(title = "Members", lead = "They work in all folders, and send " + TeamPages.words(team.membersSend()) + ".", body = @`
      @template.part.table(columns = "Member|Kind|Actions", empty = team.members().isEmpty(), otherwise = "None: nobody can read this mailbox.", rows = @`
        @for(String each : team.members())
          !{var member = Grantee.of(directory, each);}
          <tr>
            <td>${member.name()}</td>
            <td>${member.description()}</td>
            @template.removeCell(frame, TeamMailboxOperations.RemoveMember.class,
                Map.of("address", user.address(), member.ldap() ? "ldap-group" : "member", member.name()), member.name() + " from the team")
          </tr>
        @endfor
      `)
    `)
    @if(frame.offers(TeamMailboxOperations.AddMember.class))
      <div class="columns">
        @template.part.card(title = "Add members", body = @`
          @template.action(frame = frame, operation = TeamMailboxOperations.AddMember.class, with = who, submit = "Add", body = @`
            @template.granteeFields(frame = frame, directory = directory, label = "New members", name = "member[]", groupLabel = "LDAP group of members")
          `)
        `)
        @template.part.card(title = "Change how they send", body = @`
          @template.action(frame = frame, operation = TeamMailboxOperations.Update.class, with = who, submit = "Save", body = @`
            @template.sendField(value = team.membersSend().text())
          `)
        `)
      </div>
    @endif
  @endif
  @template.sendAs(frame = frame, directory = directory, address = user.address())
  @if(!user.team() && frame.offers(TeamMailboxOperations.Convert.class))
    <details class="card">
      <summary>Turn into a team mailbox</summary>
      @template.action(frame = frame, operation = TeamMailboxOperations.Convert.class, with = who, submit = "Convert", look = "danger",
          confirm = "Let the members read all mail of " + user.address() + ", and delete its password?", body = @`
        @template.granteeFields(frame = frame, directory = directory, label = "Members", name = "member[]", groupLabel = "LDAP group of members")
        @template.sendField(value = "as")
      `)
    </details>
  @endif
`)
