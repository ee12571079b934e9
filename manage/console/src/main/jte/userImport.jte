@import org.posthouse.operations.people.UserFileOperations
@param PageFrame frame
@param UserFileOperations.Report preview = null
@template.layout(frame = frame, title = "Import users", lead = "Add and change many at once. You see a preview first.", actions = @`
  <a class="button quiet" href="/people">Cancel</a>
`, body = @`
  <form hx-post="/people/import" hx-target="#preview" hx-select="#preview" hx-sync="this:drop">
    <div class="card">
      <label>File <input type="file" data-into="file"></label>
      <input type="hidden" name="file">
      <p class="muted">
        CSV as a spreadsheet saves it, with a column <code>address</code> and any of <code>password</code>,
        <code>password-hash</code>, <code>display-name</code>, <code>quota</code>, <code>virtual-server</code>, <code>enabled</code>,
        <code>aliases</code> and <code>forward</code>. An empty cell changes nothing. User lists of Microsoft 365, Exchange and
        Google Workspace, a plain list of addresses, LDIF and Dovecot’s passwd-file work too.
      </p>
    </div>
    <div id="preview">
      @if(preview != null)
        !{long changes = preview.added() + preview.changed();}
        @template.part.card(title = "What will happen", body = @`
          <p role="status">${Text.number(preview.added())} to add, ${Text.number(preview.changed())} to change, ${Text.number(preview.unchanged())} unchanged.</p>
          @for(String warning : preview.warnings())<p class="note warn">${warning}</p>@endfor
          @if(preview.errors() > 0)
            <p class="note bad">Nothing can be imported yet. Correct ${Text.count(preview.errors(), "error")} and choose the file again.</p>
          @elseif(changes > 0)
            <p><button type="submit" name="apply" value="true">Apply ${Text.count(changes, "change")}</button></p>
          @endif
          @template.part.table(columns = "Address|Line|Action|Details", empty = ImportPages.shown(preview).isEmpty(), otherwise = "There is nothing to do.", rows = @`
            @for(var row : ImportPages.shown(preview))
              <tr><td>${row.address()}</td><td>${row.line()}</td><td>@template.state(row.action())</td><td>${String.join("; ", row.details())}</td></tr>
            @endfor
          `)
          @if(changes + preview.errors() > ImportPages.SHOWN_MAX)<p class="muted">These are the first ${ImportPages.SHOWN_MAX}.</p>@endif
        `)
      @endif
    </div>
  </form>
`)
