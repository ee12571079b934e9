/// The DKIM keys with which a node signs. Start at [SigningKeys].
package org.posthouse.transport.signing;
