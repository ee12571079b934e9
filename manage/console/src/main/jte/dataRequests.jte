@import java.util.Map
@import org.posthouse.operations.store.ErasureReceipt
@param PageFrame frame
@param Map<String, String> form
@param Paged<ErasureReceipt> receipts
@template.layout(frame = frame, title = "Data requests", lead = "Hand out or erase what is stored about a person. Each use goes into the audit log.", body = @`
  @template.part.card(title = "Access", lead = "Finds the mail, events, contacts, traces, logins and audit entries of an address, for one download.", body = @`
    @template.part.form(action = DataRequestPages.PATH, submit = "Find", body = @`
      <input type="hidden" name="request" value="${DataRequestPages.ACCESS}">
      @template.part.field(label = "Address to find", suggest = "users", name = "address", value = form.get("address"), hint = "A user’s or an outsider’s.")
    `)
  `)
  @template.part.card(title = "Erasure", lead = "Takes it from every node now. Nothing is erased until you confirm.", body = @`
    @template.part.form(action = DataRequestPages.PATH, submit = "Preview", body = @`
      @template.part.field(label = "Address to erase", suggest = "users", name = "address", value = form.get("address"))
      <label>
        What to erase
        <select name="request">
          <option value="${DataRequestPages.ACCOUNT}">The user’s account</option>
          <option value="${DataRequestPages.MAIL}">All mail that names the address</option>
        </select>
      </label>
    `)
  `)
  <h2>Receipts</h2>
  @template.paged(frame = frame, path = frame.path(), page = receipts, label = "Find a person", asYouType = false, otherwise = "Nothing has been erased.", body = @`
    @template.part.table(columns = "Erasure of|Started|State", rows = @`
      @for(var receipt : receipts.rows())
        <tr>
          <td><a href="${Text.url(DataRequestPages.PATH + "/receipt", "id", receipt.id())}">${DataRequestPages.subject(receipt)}</a></td>
          <td><time>${frame.time(receipt.startedSeconds() * 1000)}</time> <small>by ${receipt.by()}</small></td>
          <td>@template.part.badge(receipt.state(), DataRequestPages.tone(receipt))</td>
        </tr>
      @endfor
    `)
  `)
`)
