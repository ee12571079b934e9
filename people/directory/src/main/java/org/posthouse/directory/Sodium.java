package org.posthouse.directory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import org.posthouse.wire.SodiumLibrary;

/// Argon2id by the machine's libsodium, if it has one. That uses vector instructions, and none of the heap.
final class Sodium {
    private static final int ARGON2ID13 = 2;
    private static final int SALT_BYTES = 16;

    /// `crypto_pwhash(out, outlen, passwd, passwdlen, salt, opslimit, memlimit, alg)`
    private static final FunctionDescriptor PWHASH_TYPE = FunctionDescriptor.of(
            JAVA_INT, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG, JAVA_INT);

    private static final Optional<MethodHandle> PWHASH = SodiumLibrary.function("crypto_pwhash", PWHASH_TYPE);

    private Sodium() {}

    static boolean present() {
        return PWHASH.isPresent();
    }

    /// With one lane. Empty without the library, for parameters that it does not take, and for lack of memory.
    static Optional<byte[]> argon2id(byte[] password, byte[] salt, int memoryKib, int passes, int bytes) {
        if (PWHASH.isEmpty() || salt.length != SALT_BYTES) {
            return Optional.empty();
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment hash = arena.allocate(bytes);
            MemorySegment secret = arena.allocateFrom(JAVA_BYTE, password);
            int status = (int) PWHASH.get()
                    .invokeExact(
                            hash,
                            hash.byteSize(),
                            secret,
                            secret.byteSize(),
                            arena.allocateFrom(JAVA_BYTE, salt),
                            (long) passes,
                            memoryKib * 1024L,
                            ARGON2ID13);
            secret.fill((byte) 0);
            return status == 0 ? Optional.of(hash.toArray(JAVA_BYTE)) : Optional.empty();
        } catch (Throwable e) {
            throw new IllegalStateException("libsodium could not be called", e);
        }
    }
}
