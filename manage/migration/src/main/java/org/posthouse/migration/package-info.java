/// Import of mail from other servers and from files, and export (docs/moving-in.md, docs/import-files.md).
///
/// From a running server: operators write [ImportRequests] into the registry, and the owner of each user's mail runs
/// them ([ImportJobs], [ImportJob]) as passes over the account ([AccountSync]). What a pass has done is committed with
/// the mail ([SyncState]), so any owner goes on and nothing comes twice. Until a user has moved, [RemoteLogins] checks
/// the password at the old server and opens sessions there. Read [ImportJob] first.
///
/// From and to files: [FileImport] and [FileExport] run in the command's process.
package org.posthouse.migration;
