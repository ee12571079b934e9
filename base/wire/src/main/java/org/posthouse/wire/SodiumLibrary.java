package org.posthouse.wire;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The machine's libsodium, if it has one. Only speed may depend on it.
@SuppressWarnings("restricted")
// The launcher enables native access.
public final class SodiumLibrary {
    private static final Logger LOG = LoggerFactory.getLogger(SodiumLibrary.class);
    private static final List<String> NAMES = List.of("libsodium.so.26", "libsodium.so.23");
    private static final Optional<SymbolLookup> LIBRARY =
            NAMES.stream().flatMap(name -> load(name).stream()).findFirst();

    private SodiumLibrary() {}

    /// Empty if the machine lacks the library, or the library lacks the function.
    public static Optional<MethodHandle> function(String name, FunctionDescriptor type, Linker.Option... options) {
        return LIBRARY.flatMap(library -> library.find(name))
                .map(address -> Linker.nativeLinker().downcallHandle(address, type, options));
    }

    private static Optional<SymbolLookup> load(String name) {
        try {
            SymbolLookup library = SymbolLookup.libraryLookup(name, Arena.global());
            // sodium_init picks the code for this processor; 1 means that it had done so before.
            int status = (int) Linker.nativeLinker()
                    .downcallHandle(library.findOrThrow("sodium_init"), FunctionDescriptor.of(JAVA_INT))
                    .invokeExact();
            return status < 0 ? Optional.empty() : Optional.of(library);
        } catch (Throwable e) {
            LOG.debug("{} is not used: {}", name, e.toString());
            return Optional.empty();
        }
    }
}
