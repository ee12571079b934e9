/// What webmail, JMAP, DAV, the API and the console share: a node's HTTP server, and signing in with a browser.
///
/// On disk: nothing. Sessions, second factors, passkeys, password links and keys are in the registry.
///
/// Promises: a session that is ended on one node is over on all. A code, a passkey's answer and a link each work once
/// in the cluster.
///
/// Read first: [HttpServer], then [WebAccess]. People sign in by [SignIn] for the console and by [WebmailSignIn] for
/// their mail, and manage their own [Account]. Roles and the audit log stand above this module ([Administration]).
package org.posthouse.http;
