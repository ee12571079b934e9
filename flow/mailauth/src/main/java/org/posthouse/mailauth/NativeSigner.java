package org.posthouse.mailauth;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.security.PrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// RSA and Ed25519 signatures by the machine's OpenSSL 3, if it has one. Both are deterministic, so they equal the
/// JDK's, in a fraction of the time.
final class NativeSigner {
    private static final Logger LOG = LoggerFactory.getLogger(NativeSigner.class);
    /// That of OpenSSL's longest RSA key.
    private static final int SIGNATURE_BYTES_MAX = 2048;

    private static final Optional<NativeSigner> LOADED = load();

    private final SymbolLookup library;
    private final MethodHandle readKey;
    private final MethodHandle freeKey;
    private final MethodHandle newContext;
    private final MethodHandle freeContext;
    private final MethodHandle init;
    private final MethodHandle sign;
    private final MethodHandle clearErrors;
    private final MemorySegment sha256;
    private final Map<PrivateKey, MemorySegment> keys = new WeakHashMap<>(); // guarded by this

    @SuppressWarnings("restricted")
    // The launcher enables native access.
    private NativeSigner() throws Throwable {
        library = SymbolLookup.libraryLookup("libcrypto.so.3", Arena.global());
        readKey = function("d2i_AutoPrivateKey", FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
        freeKey = function("EVP_PKEY_free", FunctionDescriptor.ofVoid(ADDRESS));
        newContext = function("EVP_MD_CTX_new", FunctionDescriptor.of(ADDRESS));
        freeContext = function("EVP_MD_CTX_free", FunctionDescriptor.ofVoid(ADDRESS));
        init = function(
                "EVP_DigestSignInit", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS));
        sign = function(
                "EVP_DigestSign", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
        clearErrors = function("ERR_clear_error", FunctionDescriptor.ofVoid());
        sha256 = (MemorySegment)
                function("EVP_sha256", FunctionDescriptor.of(ADDRESS)).invokeExact();
    }

    private static Optional<NativeSigner> load() {
        try {
            return Optional.of(new NativeSigner());
        } catch (Throwable e) {
            LOG.debug("OpenSSL is not used for DKIM: {}", e.toString());
            return Optional.empty();
        }
    }

    static boolean present() {
        return LOADED.isPresent();
    }

    /// Signs as `SHA256withRSA` or `Ed25519` do. Empty without the library, or if it refuses the key, as in FIPS mode.
    static Optional<byte[]> sign(PrivateKey key, byte[] data) {
        try {
            return LOADED.isEmpty() ? Optional.empty() : LOADED.get().signature(key, data);
        } catch (Throwable e) {
            throw new IllegalStateException("OpenSSL could not be called", e);
        }
    }

    private Optional<byte[]> signature(PrivateKey key, byte[] data) throws Throwable {
        MemorySegment nativeKey = nativeKey(key);
        MemorySegment digest = key instanceof EdECPrivateKey ? MemorySegment.NULL : sha256;
        MemorySegment context = (MemorySegment) newContext.invokeExact();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment input = arena.allocateFrom(JAVA_BYTE, data);
            MemorySegment signature = arena.allocate(SIGNATURE_BYTES_MAX);
            MemorySegment length = arena.allocateFrom(JAVA_LONG, signature.byteSize());
            // The context takes a reference of its own to the key.
            if (nativeKey.address() != 0
                    && context.address() != 0
                    && (int) init.invokeExact(context, MemorySegment.NULL, digest, MemorySegment.NULL, nativeKey) == 1
                    && (int) sign.invokeExact(context, signature, length, input, input.byteSize()) == 1) {
                return Optional.of(
                        signature.asSlice(0, length.get(JAVA_LONG, 0)).toArray(JAVA_BYTE));
            }
            clearErrors.invokeExact();
            return Optional.empty();
        } finally {
            freeContext.invokeExact(context);
        }
    }

    /// An `EVP_PKEY`, freed after the key is collected; a null pointer if OpenSSL cannot read it.
    @SuppressWarnings("restricted")
    // As above.
    private synchronized MemorySegment nativeKey(PrivateKey key) throws Throwable {
        MemorySegment known = keys.get(key);
        if (known == null) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment encoded = arena.allocateFrom(JAVA_BYTE, key.getEncoded());
                MemorySegment read = (MemorySegment) readKey.invokeExact(
                        MemorySegment.NULL, arena.allocateFrom(ADDRESS, encoded), encoded.byteSize());
                encoded.fill((byte) 0);
                known = read.reinterpret(Arena.ofAuto(), this::free);
                keys.put(key, known);
            }
        }
        return known;
    }

    private void free(MemorySegment key) {
        try {
            freeKey.invokeExact(key);
        } catch (Throwable e) {
            throw new IllegalStateException("OpenSSL could not be called", e);
        }
    }

    @SuppressWarnings("restricted")
    // As above.
    private MethodHandle function(String name, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(library.findOrThrow(name), type);
    }
}
