@import java.util.List
@import org.posthouse.cluster.directory.SendRight
@param String value
<label>
  Members send
  <select name="send">
    @for(SendRight right : List.of(SendRight.values()).reversed())
      <option value="${right.text()}" selected="${right.text().equals(value)}">${TeamPages.words(right)}</option>
    @endfor
  </select>
</label>
