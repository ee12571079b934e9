@import com.fasterxml.jackson.databind.JsonNode
@import java.util.regex.Matcher
@param PageFrame frame
@param JsonNode deleted
@param String words
@param String folder
@template.layout(frame = frame, title = frame.text("deleted"), lead = frame.text("deleted.lead"), body = @`
  <div class="card">
    <form method="get" action="/my/deleted" class="fields">
      @template.part.field(label = frame.text("deleted.words"), name = "words", value = words, required = false)
      @template.part.field(label = frame.text("column.folder"), name = "folder", value = folder, required = false)
      <button type="submit">${frame.text("search")}</button>
    </form>
    @template.part.table(columns = frame.columns("subject", "from", "folder", "deleted"), actions = frame.text("column.actions"), empty = deleted.isEmpty(), otherwise = frame.text("deleted.none"), rows = @`
      @for(JsonNode message : deleted)
        <tr>
          <td><bdi>${message.path("subject").asText()}</bdi></td>
          <td><bdi>${message.path("from").asText()}</bdi></td>
          <td><bdi>${message.path("folder").asText().replaceFirst("^INBOX(?=/|$)", Matcher.quoteReplacement(frame.text("deleted.inbox")))}</bdi></td>
          <td>${frame.time(message.path("deletedSeconds").asLong() * 1000)}</td>
          <td>@template.part.rowButton(action = "/my/deleted/restore", submit = frame.text("deleted.restore"), name = "id", value = message.path("id").asText())</td>
        </tr>
      @endfor
    `)
    @if(!deleted.isEmpty() && !(words + folder).isEmpty())
      @template.part.form(action = "/my/deleted/restore", submit = frame.text("deleted.restoreAll"), body = @`
        <input type="hidden" name="words" value="${words}">
        <input type="hidden" name="folder" value="${folder}">
      `)
    @endif
  </div>
`)
