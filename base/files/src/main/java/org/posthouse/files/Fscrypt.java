package org.posthouse.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// An open folder, and the kernel's encryption of it. Structures and errors are those of Linux's
/// Documentation/filesystems/fscrypt.rst; the numbers are from `linux/fscrypt.h`.
public final class Fscrypt implements AutoCloseable {
    private static final long SET_POLICY = 0x800c6613L;
    private static final long GET_POLICY_EX = 0xc0096616L;
    private static final long ADD_KEY = 0xc0506617L;
    private static final long REMOVE_KEY = 0xc0406618L;
    private static final long GET_KEY_STATUS = 0xc080661aL;

    /// Version 2, AES-256-XTS for contents, AES-256-CTS for names, which are padded to 32 bytes.
    private static final byte[] POLICY = {2, 1, 4, 3};

    private static final int POLICY_BYTES = 24;
    /// The same in a policy and in a key specifier.
    private static final int IDENTIFIER_AT = 8;

    private static final int IDENTIFIER_BYTES = 16;
    private static final int SPECIFIER_IS_IDENTIFIER = 2;
    private static final int KEY_SIZE_AT = 40;
    private static final int KEY_AT = 80;
    private static final int STATUS_AT = 64;
    private static final int STATUS_PRESENT = 2;
    /// Room for the largest argument: a key of 64 bytes.
    private static final int ARGUMENT_BYTES = KEY_AT + 64;

    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int EWOULDBLOCK = 11;
    private static final int ENODATA = 61;

    private static final NativeCall OPEN = new NativeCall("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final NativeCall CLOSE = new NativeCall("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final NativeCall FLOCK =
            new NativeCall("flock", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final NativeCall IOCTL = new NativeCall(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));

    private final Path folder;
    private final int descriptor;

    public enum State {
        /// Not encrypted, on a file system that cannot encrypt.
        UNSUPPORTED,
        PLAIN,
        LOCKED,
        UNLOCKED;

        public boolean encrypted() {
            return this == LOCKED || this == UNLOCKED;
        }
    }

    private Fscrypt(Path folder, int descriptor) {
        this.folder = folder;
        this.descriptor = descriptor;
    }

    /// Empty if there is no such folder, or this account may not read it.
    public static Optional<Fscrypt> find(Path folder) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor =
                    Files.isDirectory(folder) ? OPEN.call(arena.allocateFrom(folder.toString()), O_RDONLY_CLOEXEC) : -1;
            return descriptor < 0 ? Optional.empty() : Optional.of(new Fscrypt(folder, descriptor));
        }
    }

    public static Fscrypt open(Path folder) throws IOException {
        return find(folder).orElseThrow(() -> new IOException("cannot open the folder " + folder));
    }

    /// The state of a folder, or else of the nearest one above it: a locked folder hides the names in it.
    public static State stateOf(Path folder) {
        for (Path at = folder.toAbsolutePath(); at != null; at = at.getParent()) {
            Optional<Fscrypt> found = find(at);
            if (found.isPresent()) {
                try (Fscrypt open = found.get()) {
                    return open.state();
                }
            }
        }
        return State.UNSUPPORTED;
    }

    /// A key that is being removed, while files are still in use, counts as gone.
    public State state() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment policy = arena.allocate(POLICY_BYTES);
            int result = readPolicy(arena, policy);
            if (result < 0) {
                return result == -ENODATA ? State.PLAIN : State.UNSUPPORTED;
            }
            if (policy.get(JAVA_BYTE, 0) != POLICY[0]) {
                return State.UNLOCKED; // The kernel does not tell of all keys of version 1.
            }
            MemorySegment status = specifier(arena, policy);
            boolean present = IOCTL.call(descriptor, GET_KEY_STATUS, status) == 0
                    && status.get(JAVA_INT, STATUS_AT) == STATUS_PRESENT;
            return present ? State.UNLOCKED : State.LOCKED;
        }
    }

    /// Encrypts this empty folder and all that will be in it, and leaves it unlocked.
    public void encrypt(byte[] key) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment policy = arena.allocate(POLICY_BYTES).copyFrom(MemorySegment.ofArray(POLICY));
            identifier(policy).copyFrom(identifier(add(arena, key)));
            require("encrypt", IOCTL.call(descriptor, SET_POLICY, policy));
        }
    }

    /// Gives the kernel the key, which keeps it until the file system is unmounted.
    ///
    /// @return false, with nothing changed, if it is not this folder's key
    public boolean unlock(byte[] key) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment policy = arena.allocate(POLICY_BYTES);
            require("read the policy of", readPolicy(arena, policy));
            MemorySegment added = add(arena, key);
            boolean fits = identifier(added).mismatch(identifier(policy)) < 0;
            if (!fits) {
                require("remove a wrong key of", IOCTL.call(descriptor, REMOVE_KEY, specifier(arena, added)));
            }
            return fits;
        }
    }

    /// Takes back the key that this account gave. The folder stays unlocked if another account gave it too.
    public void lock() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment policy = arena.allocate(POLICY_BYTES);
            require("read the policy of", readPolicy(arena, policy));
            require("lock", IOCTL.call(descriptor, REMOVE_KEY, specifier(arena, policy)));
        }
    }

    /// Reserves the folder until this is closed, by flock(2).
    ///
    /// @param alone whether nobody else may have reserved it, or only nobody who needs it alone
    /// @return false if somebody is in the way
    public boolean reserve(boolean alone) {
        return FLOCK.call(descriptor, (alone ? LOCK_EX : LOCK_SH) | LOCK_NB) != -EWOULDBLOCK;
    }

    private int readPolicy(Arena arena, MemorySegment policy) {
        MemorySegment argument = arena.allocate(Long.BYTES + POLICY_BYTES, Long.BYTES);
        argument.set(JAVA_LONG, 0, POLICY_BYTES);
        int result = IOCTL.call(descriptor, GET_POLICY_EX, argument);
        policy.copyFrom(argument.asSlice(Long.BYTES));
        return result;
    }

    /// @return a key specifier, with the identifier that the kernel has computed
    private MemorySegment add(Arena arena, byte[] key) throws IOException {
        MemorySegment argument = specifier(arena, arena.allocate(POLICY_BYTES));
        argument.set(JAVA_INT, KEY_SIZE_AT, key.length);
        argument.asSlice(KEY_AT).copyFrom(MemorySegment.ofArray(key));
        int result = IOCTL.call(descriptor, ADD_KEY, argument);
        argument.asSlice(KEY_AT).fill((byte) 0);
        require("add a key for", result);
        return argument;
    }

    /// A zeroed argument that begins with the specifier of the key that a policy or another specifier names.
    private static MemorySegment specifier(Arena arena, MemorySegment named) {
        MemorySegment argument = arena.allocate(ARGUMENT_BYTES, Long.BYTES);
        argument.set(JAVA_INT, 0, SPECIFIER_IS_IDENTIFIER);
        identifier(argument).copyFrom(identifier(named));
        return argument;
    }

    private static MemorySegment identifier(MemorySegment in) {
        return in.asSlice(IDENTIFIER_AT, IDENTIFIER_BYTES);
    }

    private void require(String action, int result) throws IOException {
        if (result < 0) {
            throw new IOException("cannot " + action + " " + folder + ": the kernel answers with errno " + -result);
        }
    }

    @Override
    public void close() {
        int _ = CLOSE.call(descriptor);
    }
}
