/// Encrypts the passwords and keys that the image holds. Each node stores the keys in its file `secret-keys`. Start at
/// [Secrets].
package org.posthouse.feature.secrets;
