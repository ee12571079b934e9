package org.posthouse.delivery;

/// The header field that shows a reader which alias a message was sent to.
public final class OriginalToField {
    private OriginalToField() {}

    /// Returns the field with its line end.
    public static String of(String address) {
        return "X-Original-To: " + address + "\r\n";
    }
}
