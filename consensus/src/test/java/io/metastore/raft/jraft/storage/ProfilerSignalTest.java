package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import java.lang.invoke.MethodHandles;
import org.junit.jupiter.api.Test;
import sun.misc.Signal;
import sun.misc.SignalHandler;

final class ProfilerSignalTest {
    @Test
    void the_jvm_keeps_the_signal_for_sampling_threads() throws Exception {
        LibrarySettings.apply();
        MethodHandles.lookup().ensureInitialized(NodeImpl.class);

        assertThat(handler().getClass().getPackageName()).doesNotStartWith("com.alipay");
    }

    private static SignalHandler handler() {
        SignalHandler handler = Signal.handle(ProfilerSignal.SIGNAL, SignalHandler.SIG_IGN);
        Signal.handle(ProfilerSignal.SIGNAL, handler);
        return handler;
    }
}
