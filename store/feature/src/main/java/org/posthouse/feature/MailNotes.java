package org.posthouse.feature;

import java.util.function.ToLongBiFunction;
import org.posthouse.mailstore.records.RecordKind;

/// Records that may quote mail, and that nothing depends on after a day. They are removed well within `erasure-days`,
/// also in an idle account, and at once if they quote what is erased.
///
/// @param ofUser whether they lie in users' tables
/// @param seconds when a record was written, by its key and value
public record MailNotes<T>(RecordKind<T> kind, boolean ofUser, ToLongBiFunction<String, T> seconds) {}
