package org.posthouse.files;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.stream.Stream;

/// A function of the C library that returns an `int` and sets `errno`.
final class NativeCall {
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_AT = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    private final String name;
    private final MethodHandle handle;

    @SuppressWarnings("restricted")
    // The launcher enables native access.
    NativeCall(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        Linker.Option[] all = Stream.concat(Stream.of(Linker.Option.captureCallState("errno")), Stream.of(options))
                .toArray(Linker.Option[]::new);
        this.name = name;
        this.handle = linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, all);
    }

    /// @return the result, or the negated `errno`
    int call(Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int result = (int) handle.invokeWithArguments(
                    Stream.concat(Stream.of(state), Stream.of(arguments)).toArray());
            return result < 0 ? -state.get(JAVA_INT, ERRNO_AT) : result;
        } catch (Throwable e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }
}
