/// Import of mail and users from other servers and from files, and export.
package org.posthouse.migration;
