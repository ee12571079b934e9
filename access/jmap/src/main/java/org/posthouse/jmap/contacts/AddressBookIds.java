package org.posthouse.jmap.contacts;

import java.util.Optional;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredCollection;
import org.posthouse.calendars.UserCollections;

/// The way from an address book's JMAP id to its collection.
public final class AddressBookIds {
    private AddressBookIds() {}

    public static Optional<CollectionId> find(UserCollections collections, String id) {
        return collections.all(CollectionId.Type.ADDRESS_BOOK).stream()
                .map(StoredCollection::id)
                .filter(book -> AddressBookJson.id(book.name()).equals(id))
                .findFirst();
    }
}
