/// The stored history of what logins have changed in each account. `ActivityRecorder` in `apply` writes it in the entry
/// of each change, and the module `undo` reads it. Start at [org.posthouse.mailstore.activity.AccountChange].
package org.posthouse.mailstore.activity;
