/// The command line, one file a command, and the product's only `main` ([Main]): nodes and front ends are started by a
/// command too. The HTTP API runs the same commands inside a node ([RemoteCommands]); `operations.txt` says which, and
/// who may.
///
/// On disk: nothing of its own. `setup` and `up` make the folders that `app` describes.
///
/// Read first: [Main], [ClusterControl] (how a command reaches the cluster), [UpCommand].
package org.posthouse.cli;
