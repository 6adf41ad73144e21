package io.metastore.disk.library;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.stream.Stream;

/** The functions of the C library, for what Java does not offer. */
public final class SystemLibrary {
    private static final String ERRNO = "errno";

    private SystemLibrary() {}

    /**
     * The address of a function.
     *
     * @throws java.util.NoSuchElementException if the system has none of that name
     */
    public static MemorySegment function(String name) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    /**
     * Calls a function, and returns {@code errno} if that has returned -1; otherwise 0.
     *
     * @param arguments each an {@link Integer} or a {@link MemorySegment}
     */
    @SuppressWarnings("restricted") // The program's manifest allows native access.
    public static int call(String name, Object... arguments) {
        MemoryLayout[] types =
                Stream.of(arguments)
                        .map(argument -> argument instanceof Integer ? JAVA_INT : ADDRESS)
                        .toArray(MemoryLayout[]::new);
        MethodHandle handle =
                Linker.nativeLinker()
                        .downcallHandle(
                                function(name),
                                FunctionDescriptor.of(JAVA_INT, types),
                                Linker.Option.captureCallState(ERRNO));
        MemoryLayout layout = Linker.Option.captureStateLayout();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(layout);
            int result = (int) handle.bindTo(state).invokeWithArguments(arguments);
            long errno = layout.byteOffset(MemoryLayout.PathElement.groupElement(ERRNO));
            return result == -1 ? state.get(JAVA_INT, errno) : 0;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + name, e);
        }
    }
}
