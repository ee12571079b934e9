package org.posthouse.calendars;

/// A version of an item that was deleted or overwritten.
///
/// @param folder its collection as people know it, such as `Calendars/Holidays`
/// @param seconds when it was lost, in Unix time
public record LostItem(CollectionId collection, String folder, String name, long seconds, StoredItem item) {}
