package io.metastore.raft.jraft.network;

import io.metastore.log.LogLine;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.SnapshotTransfer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The snapshots that this member sends or receives. Reports their progress. Any thread. */
public final class Transfers {
    static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusObserver observer;
    private final Consumer<LogLine> log;
    private final LongSupplier nanoTime;
    private final List<Progress> running = new CopyOnWriteArrayList<>();

    public Transfers(ConsensusObserver observer, Consumer<LogLine> log, LongSupplier nanoTime) {
        this.observer = observer;
        this.log = log;
        this.nanoTime = nanoTime;
    }

    public List<SnapshotTransfer> running() {
        return running.stream().map(progress -> progress.transfer).toList();
    }

    public Progress begin(SnapshotTransfer transfer) {
        var progress = new Progress(transfer);
        running.add(progress);
        observer.snapshotProgressed(transfer);
        progress.report();
        return progress;
    }

    /** One attempt to transfer a snapshot. */
    public final class Progress {
        private volatile SnapshotTransfer transfer;
        private long reportedNanos;

        private Progress(SnapshotTransfer transfer) {
            this.transfer = transfer;
        }

        public synchronized void add(long bytes) {
            if (running.contains(this)) {
                transfer =
                        new SnapshotTransfer(
                                transfer.memberId(),
                                transfer.sending(),
                                transfer.bytes() + bytes,
                                transfer.totalBytes());
                observer.snapshotProgressed(transfer);
                if (nanoTime.getAsLong() - reportedNanos >= REPORT_NANOS) {
                    report();
                }
            }
        }

        boolean isComplete() {
            return transfer.bytes() >= transfer.totalBytes();
        }

        public synchronized void completed() {
            end(true, LogLine.info(text(transfer.sending() ? "sent" : "received")));
        }

        public synchronized void interrupted(String reason) {
            String what = transfer.sending() ? "stopped sending" : "stopped receiving";
            end(false, LogLine.warn(text(what) + "; " + reason));
        }

        private void end(boolean complete, LogLine line) {
            if (running.remove(this)) {
                observer.snapshotEnded(transfer, complete);
                write(line);
            }
        }

        private synchronized void report() {
            reportedNanos = nanoTime.getAsLong();
            write(LogLine.info(text(transfer.sending() ? "sending" : "receiving")));
        }

        private void write(LogLine line) {
            log.accept(
                    line.fact("bytes", transfer.bytes())
                            .fact("total-bytes", transfer.totalBytes()));
        }

        private String text(String verb) {
            long total = transfer.totalBytes();
            int shift = Math.max(total, transfer.bytes()) < 1 << 20 ? 10 : 20;
            String amount =
                    roundedUp(transfer.bytes(), shift)
                            + (total == 0 ? "" : " of " + roundedUp(total, shift));
            String way = transfer.sending() ? "to" : "from";
            return "%s a snapshot %s member %x: %s %s"
                    .formatted(verb, way, transfer.memberId(), amount, shift == 10 ? "KiB" : "MiB");
        }

        private static long roundedUp(long bytes, int shift) {
            return -(-bytes >> shift);
        }
    }
}
