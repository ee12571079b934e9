/// Assembles the JMAP of a virtual server. [JmapMethods] lists the methods.
package org.posthouse.jmap.server;
