package io.metastore.cli.etcdctl.transfer;

import io.metastore.cli.flags.Terminal;
import io.metastore.jdk.Threads;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Prints regularly how many keys are copied and how far the destination is behind. */
final class MirrorReport implements AutoCloseable {
    private static final long PERIOD_SECONDS = 30;
    private static final long PERIOD_SECONDS_FOR_PEOPLE = 5;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("mirror-report"));

    MirrorReport(Mirror mirror, Terminal terminal) {
        long period = terminal.interaction().reads() ? PERIOD_SECONDS_FOR_PEOPLE : PERIOD_SECONDS;
        var unused =
                timer.scheduleAtFixedRate(
                        () -> {
                            terminal.print(mirror.copied() + "\n");
                            terminal.note(mirror.progress());
                        },
                        period,
                        period,
                        TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
