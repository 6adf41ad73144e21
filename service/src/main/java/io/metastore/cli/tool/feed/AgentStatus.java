package io.metastore.cli.tool.feed;

import io.metastore.cli.tool.Console;
import io.metastore.feed.Base;
import io.metastore.feed.SegmentHeader;
import io.metastore.text.ByteSize;
import java.util.concurrent.atomic.AtomicLong;

/** What an agent tells the world: its log, its metrics and whether it is ready. Any thread. */
public final class AgentStatus implements StatusServer.Pages {

    /** Beyond three intervals. */
    private static final long READY_MARGIN_MILLIS = 10_000;

    final AtomicLong spoolBytes = new AtomicLong();
    final AtomicLong gaps = new AtomicLong();
    final AtomicLong timelines = new AtomicLong();
    volatile boolean writing;

    private final AgentLog log;
    private final AgentSettings settings;
    private final long startMillis = System.currentTimeMillis();

    private volatile SegmentHeader restorable = SegmentHeader.getDefaultInstance();

    public AgentStatus(Console console, AgentSettings settings) {
        this.log = new AgentLog(console);
        this.settings = settings;
    }

    public void log(String message) {
        log.log(message);
    }

    void failed(String doing, Exception failure) {
        log.failed(doing, failure);
    }

    /** The location has this segment. */
    void stored(SegmentHeader header) {
        if (header.hasBase()) {
            if (!header.getBase().equals(restorable.getBase())) {
                Base base = header.getBase();
                log(
                        "can restore timeline %d from the base at revision %d (%s)"
                                .formatted(
                                        header.getTimeline(),
                                        base.getRevision(),
                                        ByteSize.text(base.getBytes())));
            }
            restorable = header;
        }
    }

    private long ageMillis() {
        long until = restorable.getLastMark().getTimeMillis();
        return Math.max(0, System.currentTimeMillis() - (until == 0 ? startMillis : until));
    }

    @Override
    public boolean isReady() {
        return restorable.hasBase()
                && ageMillis() <= 3 * settings.interval().toMillis() + READY_MARGIN_MILLIS;
    }

    @Override
    public String readiness() {
        return restorable.hasBase()
                ? "%s: the newest point that can be restored is %d s old\n"
                        .formatted(isReady() ? "ok" : "behind", ageMillis() / 1000)
                : "nothing can be restored yet\n";
    }

    @Override
    public String metrics() {
        SegmentHeader last = restorable;
        return metric(
                        "restorable_age_seconds",
                        ageMillis() / 1e3,
                        "Age of the newest point that can be restored; without one, of the agent.")
                + metric(
                        "restorable_timestamp_seconds",
                        last.getLastMark().getTimeMillis() / 1e3,
                        "Time of that point; 0 without one.")
                + metric(
                        "restorable_revision",
                        last.getPosition().getRevision(),
                        "Revision of that point.")
                + metric(
                        "base_timestamp_seconds",
                        last.getBase().getTimeMillis() / 1e3,
                        "Time of the newest base.")
                + metric(
                        "base_every_seconds",
                        settings.baseEvery().toSeconds(),
                        "The setting --base-every.")
                + metric(
                        "interval_seconds",
                        settings.interval().toMillis() / 1e3,
                        "The setting --interval.")
                + metric(
                        "writing",
                        writing ? 1 : 0,
                        "1 if this agent writes, 0 if another one does.")
                + metric(
                        "spool_bytes",
                        spoolBytes,
                        "Size of the segments that wait for the location.")
                + metric("spool_limit_bytes", settings.spoolBytes(), "The setting --spool-bytes.")
                + metric("gaps_total", gaps, "Times that revisions were missed.")
                + metric(
                        "timelines_total", timelines, "Times that the cluster had another history.")
                + metric("failures_total", log.failures(), "Failures that were tried again.");
    }

    private static String metric(String name, Number value, String help) {
        return StatusServer.metric("metastore_backup_" + name, value, help);
    }
}
