package io.metastore.log;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * The limits at which a request fails although etcd would serve it. Its client gets one of etcd's
 * errors, whose text must not change and names no limit. So the log tells the limit and its remedy,
 * at most once a minute for each. Any thread.
 */
public enum LimitWarning {
    RESPONSE_MEMORY(
            "message-memory-bytes",
            "a response has waited in vain for memory; look for clients that read slowly or sort large ranges, or raise the limit"),
    REQUEST_MEMORY(
            "message-memory-bytes",
            "a large request was refused for lack of memory; send fewer at once, or raise the limit"),
    STALLED_CLIENT(
            "connection-stall-timeout",
            "closed a connection whose client held memory that others needed, and made no progress; check that client and its network, or raise the limit"),
    STALLED_AT_STOP(
            "connection-stall-timeout",
            "closed a connection with unfinished messages, because the member stops and the client made no progress; check that client and its network, or raise the limit"),
    RESPONSE_IN_MEMORY(
            "message-memory-bytes",
            "a response needs more memory at once than it may have; ask for fewer keys, sort them by key, or raise message-memory-bytes"),
    RESPONSE_SIZE(
            "2GiB",
            "a response would exceed the largest message of gRPC; read the keys in pages, or with RangeStream"),
    PAUSED_RESPONSE(
            "heap",
            "a large response was cut off, which its client may report as an unexpected EOF: it was read too slowly to keep its revision, and that was compacted; read without pauses or in pages, or give the member more memory"),
    WRITE_RESPONSE(
            "message-memory-bytes",
            "a write was refused as too large, because its response would exceed a third of the limit; ask for fewer keys or no previous values, or raise the limit"),
    WRITE_SIZE(
            "message-memory-bytes",
            "a write was refused because it keeps, compares or deletes too much; split it, or raise the limit"),
    WAITING_WRITES(
            "max-waiting-writes",
            "a write was refused because too many wait for the log; check the disks, or raise the limit, and for large writes message-memory-bytes"),
    WAITING_READS(
            "max-waiting-reads",
            "a read was refused because too many wait for the leader; check that this member keeps up, or raise the limit"),
    WAITING_PASSWORDS(
            "max-waiting-passwords",
            "a sign-in was refused because too many passwords wait to be checked; let clients keep their tokens, or raise the limit"),
    WAITING_SEARCHES(
            "max-waiting-searches",
            "a list or a search was refused because too many wait for a thread; send fewer at once, or raise the limit"),
    LOCK_WAITERS(
            "max-lock-waiters",
            "a call was refused because too many wait for locks and elections; raise the limit"),
    SNAPSHOTS(
            "max-concurrent-snapshots",
            "a snapshot has waited in vain for others to end; look for downloads that have stopped, or raise the limit, and for many tenants the heap"),
    SLOW_SNAPSHOT(
            "heap",
            "a snapshot was ended because its state held too much memory; download it faster, or give the member more memory"),
    WATCHERS(
            "max-watchers",
            "a watcher was refused because there are too many; raise the limit, or in a tenant its --watchers"),
    STREAM_WATCHERS(
            "max-watchers-per-stream",
            "a watcher was refused because its stream has too many; use more streams, or raise the limit"),
    WATCHED_KEYS(
            "heap",
            "a watcher was refused because the long keys of watchers take too much memory; watch shorter keys or prefixes, or give the member more memory"),
    PREVIOUS_VALUES(
            "message-memory-bytes",
            "a watcher was canceled because the previous values of one revision exceed 2 GiB, or one event a third of the limit; allow fragments, watch without previous values, or raise the limit"),
    EVENT_STREAMS(
            "max-event-streams",
            "an event stream was refused because too many are open; raise the limit"),
    UNDO_JOBS("64", "an undo was refused because too many are under way; finish or delete some"),
    UNDO_MEMORY(
            "heap",
            "an undo was refused because its plan takes too much memory; use the command metastore undo, or give the member more memory"),
    UNDO_DISK(
            "undo-plan-bytes",
            "an undo was refused because the files of plans are too large; use the command metastore undo, or raise the limit"),
    LEASES(
            "max-leases",
            "a lease was refused because there are too many; raise the limit, or in a tenant its --leases"),
    LEASE_MEMORY(
            "heap",
            "a lease was refused because leases, users and tenants take too much memory; let keys share leases, or give the members more memory"),
    USERS(
            "heap",
            "a change of users or roles was refused because they take too much memory, alone or with leases and tenants; remove some, or give the members more memory");

    private static final Logger LOG = Logger.getLogger(LimitWarning.class);

    /** Like the log itself, these belong to the process. */
    private static final Map<LimitWarning, Tally> TALLIES = new EnumMap<>(LimitWarning.class);

    private record Tally(AtomicLong times, Occasional lines) {}

    static {
        for (LimitWarning warning : values()) {
            TALLIES.put(
                    warning,
                    new Tally(
                            new AtomicLong(),
                            new Occasional(Duration.ofMinutes(1), System::nanoTime)));
        }
    }

    private final String limit;
    private final String text;

    LimitWarning(String limit, String text) {
        this.limit = limit;
        this.text = text;
    }

    /** Notes that a client has reached the limit. */
    public void reached() {
        long times = tally().times().incrementAndGet();
        if (tally().lines().takeTurn()) {
            LogLine.warn(text).detail("limit", limit).detail("times", times).to(LOG);
        }
    }

    /** How often that has happened since the process started. */
    public long times() {
        return tally().times().get();
    }

    /** The setting, or else what the limit follows from. */
    public String limit() {
        return limit;
    }

    private Tally tally() {
        return Objects.requireNonNull(TALLIES.get(this));
    }
}
