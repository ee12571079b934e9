/// Typed calls and notices over links. Each is declared once, as a constant that both ends use: start at [LinkCall].
package org.posthouse.link.call;
