/// Calendars and address books in and out: readers of `.ics`, `.vcf` and CSV feed an [ItemImport], whose batches
/// [BatchImport] stores at the user's owner; [CollectionWriter] writes a collection as one file.
package org.posthouse.calendars.files;
