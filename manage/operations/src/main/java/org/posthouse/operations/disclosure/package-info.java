/// A request for access: finds all that concerns an address, and writes it into one archive. Read [Disclosure] first.
package org.posthouse.operations.disclosure;
