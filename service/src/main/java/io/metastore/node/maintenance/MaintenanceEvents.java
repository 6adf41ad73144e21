package io.metastore.node.maintenance;

import io.metastore.events.Timeline;
import io.metastore.log.LogLine;
import io.metastore.member.Identity;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Adds the start of this member, compactions, backups and defragmentations to its timeline. They
 * are routine, so the log does not get these lines. Any thread.
 */
public final class MaintenanceEvents {
    static final long TICK_MILLIS = 1000;

    private final Timeline timeline;
    private final LongSupplier compactRevision;
    private final BooleanSupplier recovering;
    private final Maintenance maintenance;
    private final Identity self;

    private boolean caughtUp;
    private long compacted;
    private long backups;
    private long defragmentations;

    public MaintenanceEvents(
            Timeline timeline,
            Identity self,
            BooleanSupplier recovering,
            LongSupplier compactRevision,
            Maintenance maintenance) {
        this.timeline = timeline;
        this.self = self;
        this.recovering = recovering;
        this.compactRevision = compactRevision;
        this.maintenance = maintenance;
        add("start", " has started");
    }

    synchronized void tick() {
        // The compactions in the log that a member reads at its start are old.
        boolean current = !recovering.getAsBoolean();
        long revision = compactRevision.getAsLong();
        if (caughtUp && revision > compacted) {
            String text = "the history before revision " + revision + " was compacted";
            timeline.add(LogLine.info(text).fact("revision", revision).event("compaction"));
        }
        caughtUp = current;
        compacted = revision;
        for (; backups < maintenance.backups().sent(); backups++) {
            add("backup", " has sent a backup");
        }
        for (; defragmentations < maintenance.defragmentation().runs(); defragmentations++) {
            add("defragmentation", " was defragmented");
        }
    }

    private void add(String kind, String text) {
        LogLine line = LogLine.info(self.name() + text).member(self.name(), self.memberId());
        timeline.add(line.event(kind));
    }
}
