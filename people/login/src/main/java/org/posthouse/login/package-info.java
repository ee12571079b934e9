/// Logging in, the same in every protocol: the SASL mechanisms, the brake on guessing, and the access log. Whether a
/// [Secret] is right is for `directory` to say.
///
/// On disk: it reads `access.json` ([AccessFile]); [AccessLog] writes through the process's log.
///
/// Read first: [SaslExchange], [LoginThrottle].
package org.posthouse.login;
