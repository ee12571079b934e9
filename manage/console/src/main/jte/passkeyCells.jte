@param PageFrame frame
@param org.posthouse.http.Passkey each
<td>${each.name()} <small>${each.host()}</small></td>
<td>${frame.time(each.created())} <small>from ${each.client()}</small></td>
<td>${each.lastUsed() == 0 ? "never" : frame.time(each.lastUsed())}</td>
