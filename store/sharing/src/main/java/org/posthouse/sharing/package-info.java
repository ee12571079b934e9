/// Reaches the mail of other virtual servers, so that sharing does not end at a server's border
/// (docs/design/sharing.md).
///
/// **On disk**: nothing. From feature level 18 on, nodes talk over the call `store`. [MailTransfers] carries
/// imports, exports and restores.
///
/// **Promises**: a remote read is confirmed by the remote owner's gate; a remote change happens once, however often
/// it is retried; listing never waits for a server that is down; a message is stored at its target before it is
/// removed from its source.
///
/// **To read first**: [ClusterStores] (the entry point), [ClusterStore] (one user's view of all servers),
/// [PeerServer] (calls and retries), [CatalogFeed] and [ShareCatalog] (what each server shares), [MessageTransfer].
package org.posthouse.sharing;
