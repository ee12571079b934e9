@import org.posthouse.operations.store.ErasureReceipt
@param PageFrame frame
@param ErasureReceipt receipt
@template.layout(frame = frame, title = "Receipt of an erasure", lead = "Of " + DataRequestPages.subject(receipt) + ".", actions = @`
  @if(receipt.finishedSeconds() == 0)<a class="button quiet" href="${frame.url()}">Refresh</a>@endif
  <a class="button quiet" href="${Text.url(DataRequestPages.PATH + "/receipt.txt", "id", receipt.id())}">Download</a>
`, body = @`
  @for(String why : receipt.waitsFor())<p class="note warn">Waits for ${why}.</p>@endfor
  <div class="card">
    <dl>
      <dt>State</dt><dd>@template.part.badge(receipt.state(), DataRequestPages.tone(receipt))</dd>
      <dt>Id</dt><dd>${receipt.id()}</dd>
      <dt>Started</dt><dd>${DataRequestPages.time(receipt.startedSeconds())} by ${receipt.by()}</dd>
      <dt>Finished</dt><dd>${receipt.finishedSeconds() == 0 ? "not yet" : DataRequestPages.time(receipt.finishedSeconds())}</dd>
      <dt>Erased</dt><dd>@for(var each : receipt.erased())<div>${each.what()}: ${Text.number(each.count())}</div>@else nothing@endfor</dd>
    </dl>
  </div>
  @template.part.card(title = "Files on the nodes", body = @`
    @template.part.table(columns = "Node|Wiped|Files of", empty = receipt.nodes().isEmpty(), rows = @`
      @for(var node : receipt.nodes())
        <tr>
          <td>${node.node()}</td>
          <td>${node.finishedSeconds() == 0 ? "not yet" : DataRequestPages.time(node.finishedSeconds())}</td>
          <td class="wide">${String.join(", ", node.wiped())}</td>
        </tr>
      @endfor
    `)
  `)
  @template.part.card(title = "What remains", body = @`
    @template.part.table(columns = "What|Until|Why", rows = @`
      @for(var left : receipt.remains())
        <tr>
          <td>${left.what()}</td>
          <td>${left.untilSeconds() == 0 ? "no date" : DataRequestPages.time(left.untilSeconds()).substring(0, 10)}</td>
          <td class="wide">${left.why()}</td>
        </tr>
      @endfor
    `)
  `)
`)
