package org.posthouse.transport;

/// The header field by which a redirect recognises a message that it has sent on before.
///
/// @param mark ASCII, whatever the address is
record LoopField(String mark) {
    static final String LOOP = "it has been here before (a loop)";
    private static final String NAME = "X-Posthouse-Loop";

    static LoopField of(String redirectName) {
        return new LoopField(Expansion.hash(redirectName));
    }

    boolean isIn(StoredHeader header) {
        return header.values(NAME).contains(mark);
    }

    String line() {
        return NAME + ": " + mark + "\r\n";
    }
}
