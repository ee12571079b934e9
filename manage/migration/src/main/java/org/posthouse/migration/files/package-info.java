/// Import from mail files, and export to them.
package org.posthouse.migration.files;
