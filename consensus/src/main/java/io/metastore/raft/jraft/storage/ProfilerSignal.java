package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.core.NodeImpl;
import java.lang.invoke.MethodHandles;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Keeps SIGUSR2 for the JVM, which uses it to stop threads and see where they are. The library
 * takes over this signal and writes three files into the working directory each time it arrives. A
 * recording by Java Flight Recorder would then have no samples and would fill the disk with
 * thousands of files.
 */
final class ProfilerSignal {
    static final Signal SIGNAL = new Signal("USR2");

    private ProfilerSignal() {}

    /**
     * Lets the library take over the signal, which it does only once, and then restores the JVM's
     * handler.
     */
    static void keep() {
        SignalHandler machine = Signal.handle(SIGNAL, SignalHandler.SIG_IGN);
        try {
            MethodHandles.lookup().ensureInitialized(NodeImpl.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError("the class is public", e);
        } finally {
            Signal.handle(SIGNAL, machine);
        }
    }
}
