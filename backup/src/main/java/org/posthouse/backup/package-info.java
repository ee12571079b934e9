/// Backup and restore.
package org.posthouse.backup;
