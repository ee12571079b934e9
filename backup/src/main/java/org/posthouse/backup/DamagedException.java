package org.posthouse.backup;

import java.io.IOException;

/// Something in a backup is missing or wrong, as opposed to a storage that does not answer.
final class DamagedException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedException(String object) {
        super(object + " is missing or damaged");
    }
}
