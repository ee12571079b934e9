/// JMAP's methods, one file each.
package org.posthouse.jmap.methods;
