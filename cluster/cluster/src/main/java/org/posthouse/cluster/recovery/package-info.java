/// Recovery of one virtual server, and what follows any recovery: deciding where the mail of interrupted moves is.
package org.posthouse.cluster.recovery;
