/// The HTTP API, and who may do what. It runs on the nodes; front ends relay each request over a link.
///
/// A request passes [HttpServer], [Api] and [GuardedOperations], which checks it and runs a command of the command
/// line inside the [Guard]. [Access] says who the caller is, and [Audit] records what they change. [Tasks] are kept
/// in memory and `tasks.json`; roles, tokens and sessions in the registry; the audit log in `audit/` of each node.
package org.posthouse.admin;
