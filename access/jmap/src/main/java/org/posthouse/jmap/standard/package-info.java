/// What the standard forms of methods share (RFC 8620 section 5): `/get`, `/changes`, `/set` and `/query`.
package org.posthouse.jmap.standard;
