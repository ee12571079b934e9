/// Converts between MIME messages and JMAP's Email objects.
package org.posthouse.jmap.email;
