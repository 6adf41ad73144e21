package io.metastore.cli.tool.standby;

import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.feed.AgentLog;
import io.metastore.cli.tool.feed.StatusServer;
import java.util.concurrent.TimeUnit;

/** What a follower tells the world: its log, its metrics and whether it is ready. Any thread. */
final class FollowerStatus implements StatusServer.Pages {
    /** A standby that is further behind is not ready, and no switch begins. */
    static final long LAG_MILLIS_MAX = 10_000;

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

    final AgentLog log;
    final long spoolBytesMax;
    volatile long spoolBytes;
    volatile boolean importing;

    private final long startMillis = System.currentTimeMillis();
    private volatile StandbyStatusResponse standby = StandbyStatusResponse.getDefaultInstance();
    private long progressNanos = System.nanoTime();

    FollowerStatus(Console console, long spoolBytesMax) {
        this.log = new AgentLog(console);
        this.spoolBytesMax = spoolBytesMax;
    }

    void seen(StandbyStatusResponse status) {
        standby = status;
    }

    /** Logs the progress of the first copy from time to time. The thread of the follower. */
    void loading(StandbyStatusResponse status) {
        standby = status;
        if (System.nanoTime() - progressNanos > PROGRESS_NANOS) {
            progressNanos = System.nanoTime();
            log.log(StandbyText.loaded(status.getState()));
        }
    }

    private long lagMillis() {
        long mark = standby.getState().getMarkUnixMillis();
        return Math.max(0, System.currentTimeMillis() - (mark == 0 ? startMillis : mark));
    }

    @Override
    public boolean isReady() {
        return standby.getState().getMode() == Mode.STANDBY && lagMillis() <= LAG_MILLIS_MAX;
    }

    @Override
    public String readiness() {
        return standby.getState().getMode() == Mode.STANDBY
                ? "%s: the standby is %d s behind\n"
                        .formatted(isReady() ? "ok" : "behind", lagMillis() / 1000)
                : "the standby has no copy yet\n";
    }

    @Override
    public String metrics() {
        return metric(
                        "lag_seconds",
                        lagMillis() / 1e3,
                        "Age of the newest moment of the primary that the standby has.")
                + metric("revision", standby.getRevision(), "Revision of the standby.")
                + metric(
                        "importing",
                        importing ? 1 : 0,
                        "1 if this follower imports, 0 if it stands by or fails.")
                + metric(
                        "spool_bytes",
                        spoolBytes,
                        "Size of the changes that wait for the first copy.")
                + metric("spool_limit_bytes", spoolBytesMax, "The setting --spool-bytes.")
                + metric("failures_total", log.failures(), "Failures that were tried again.");
    }

    private static String metric(String name, Number value, String help) {
        return StatusServer.metric("metastore_follower_" + name, value, help);
    }
}
