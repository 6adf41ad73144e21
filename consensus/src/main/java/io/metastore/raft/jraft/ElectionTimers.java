package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Makes followers check several times per election timeout whether they still hear from a leader.
 * The library checks once, so it would take almost two timeouts to notice a leader that fails just
 * after a check. The timeout itself does not change. The library finds this class as a service.
 */
@SPI(priority = 100)
public final class ElectionTimers extends DefaultRaftTimerFactory {
    /** Checks in the time between two checks of the library. */
    static final int CHECKS = 5;

    @Override
    public Timer getElectionTimer(boolean shared, String name) {
        return new FrequentTimer(super.getElectionTimer(shared, name));
    }

    private record FrequentTimer(Timer timer) implements Timer {
        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            return timer.newTimeout(task, unit.toMicros(delay) / CHECKS, TimeUnit.MICROSECONDS);
        }

        @Override
        public Set<Timeout> stop() {
            return timer.stop();
        }
    }
}
