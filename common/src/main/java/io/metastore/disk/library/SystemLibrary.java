package io.metastore.disk.library;

import com.sun.jna.Function;
import com.sun.jna.NativeLibrary;

/** The functions of the C library, for what Java does not offer. */
public final class SystemLibrary {
    private SystemLibrary() {}

    /**
     * The first call unpacks and loads native code.
     *
     * @throws LinkageError if that fails, or if the system has no such function
     */
    public static Function function(String name) {
        // The temporary directory may be mounted noexec. This one has served for a library.
        String usable = System.getProperty("io.netty.native.workdir");
        if (usable != null) {
            System.getProperties().putIfAbsent("jna.tmpdir", usable);
        }
        return NativeLibrary.getProcess().getFunction(name);
    }
}
