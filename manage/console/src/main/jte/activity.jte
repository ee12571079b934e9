@import org.posthouse.operations.store.ActivityOperations
@param PageFrame frame
@param ActivityPages.Subject subject
@param ActivityOperations.History history
@param java.time.ZoneId zone
@template.activityLayout(frame = frame, subject = subject, gaps = history.gaps(), body = @`
  @template.part.card(title = "Logins", body = @`
    @template.part.table(columns = "Login|Device|Address|Changes|Last|Actions", empty = history.logins().isEmpty(), otherwise = "No activity is on record.", rows = @`
      @for(var login : history.logins())
        <tr>
          <td class="whole"><a href="${Text.url(subject.url(""), "login", login.id())}">${login.id()}</a></td>
          <td>${login.protocol()} <bdi class="muted">${login.device()}</bdi></td>
          <td class="whole">${login.user().equals(subject.user().address()) ? login.address() : Text.address(login.user())}</td>
          <td>${login.countsInWords()}</td>
          <td class="whole">${frame.time(login.lastSeconds() * 1000)}</td>
          <td><a class="button quiet" href="${Text.url(Text.url(subject.url("/undo"), "login", login.id()), "since", ActivityPages.field(login.firstSeconds(), zone))}">Undo…</a></td>
        </tr>
      @endfor
    `)
  `)
  @template.part.card(title = "Latest changes", body = @`
    @template.part.table(columns = "Change|Login|Time", empty = history.changes().isEmpty(), rows = @`
      @for(var change : history.changes())
        <tr>
          <td><bdi>${change.text()}</bdi></td>
          <td class="whole">${change.login()}</td>
          <td class="whole">${frame.time(change.seconds() * 1000)}</td>
        </tr>
      @endfor
    `)
  `)
`)
