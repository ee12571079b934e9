/// What webmail, JMAP, DAV, the API and the console share: a node's HTTP server, and signing in with a browser.
///
/// On disk: nothing. Sessions, second factors and keys are in the registry.
///
/// Promises: a session that is ended on one node is over on all. A code of a second factor works once in the cluster.
///
/// Read first: [HttpServer], then [WebAccess]. People sign in by [SignIn] for the console and by [WebmailSignIn] for
/// their mail, and manage their own [Account]. Roles and the audit log stand above this module ([Administration]).
package org.posthouse.http;
