package io.metastore.node.replication;

import io.metastore.apply.EntryEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries of this member that have not been applied yet, by sequence number. Guarded by the
 * lock of {@link Proposals}.
 */
final class EntriesInFlight {
    static final class ProposedEntry {
        private final long sequence;
        private final byte[] bytes;
        private final List<PendingCommand> commands;
        private int attempts;
        private boolean onItsWay;
        private boolean committed;

        ProposedEntry(long sequence, byte[] bytes, List<PendingCommand> commands) {
            this.sequence = sequence;
            this.bytes = bytes;
            this.commands = commands;
        }

        long sequence() {
            return sequence;
        }

        List<PendingCommand> commands() {
            return commands;
        }

        /** Whether an earlier attempt may have reached the log. */
        boolean isRepeated() {
            return attempts > 1;
        }

        boolean isOnItsWay() {
            return onItsWay;
        }

        /** The bytes to send. A copy, if an earlier attempt may still use the original. */
        byte[] startAttempt() {
            byte[] attempt = attempts > 0 ? bytes.clone() : bytes;
            attempts++;
            onItsWay = true;
            return attempt;
        }

        void attemptFailed() {
            onItsWay = false;
        }

        /** The leader has confirmed it, and this member has yet to apply it. */
        void committed() {
            committed = true;
        }
    }

    private final long proposerId;
    private final int entriesMax;
    private final Map<Long, ProposedEntry> entries = new LinkedHashMap<>();
    private long lastSequence;

    EntriesInFlight(long proposerId, int entriesMax) {
        this.proposerId = proposerId;
        this.entriesMax = entriesMax;
    }

    boolean isFull() {
        return entries.size() >= entriesMax;
    }

    /**
     * Whether the oldest entry is so far behind that a further entry would come near the end of the
     * window in which retries are recognised.
     */
    boolean isHeldUp() {
        return !entries.isEmpty()
                && lastSequence - entries.keySet().iterator().next()
                        >= ProposalLimits.SEQUENCE_SPAN_MAX;
    }

    /** The number of entries that no leader has confirmed. */
    long uncommitted() {
        return entries.values().stream().filter(entry -> !entry.committed).count();
    }

    /** The number of commands in all entries. */
    int commands() {
        return entries.values().stream().mapToInt(entry -> entry.commands().size()).sum();
    }

    /** Creates the next entry. */
    ProposedEntry add(List<PendingCommand> commands) {
        long sequence = ++lastSequence;
        List<byte[]> encoded = new ArrayList<>(commands.size());
        commands.forEach(command -> encoded.add(command.encoded()));
        byte[] bytes = EntryEncoder.encode(proposerId, sequence, encoded);
        ProposedEntry entry = new ProposedEntry(sequence, bytes, commands);
        entries.put(sequence, entry);
        return entry;
    }

    @Nullable ProposedEntry get(long sequence) {
        return entries.get(sequence);
    }

    @Nullable ProposedEntry remove(long sequence) {
        return entries.remove(sequence);
    }

    /** Removes an entry. Returns false if it is no longer in flight. */
    boolean remove(ProposedEntry entry) {
        return entries.remove(entry.sequence(), entry);
    }

    List<ProposedEntry> all() {
        return List.copyOf(entries.values());
    }

    /**
     * The oldest entries whose last attempt has failed, up to the one that reaches a size. A leader
     * that can take no more would otherwise spend its time on refusing them.
     */
    List<ProposedEntry> failed(long bytesMax) {
        List<ProposedEntry> failed = new ArrayList<>();
        long bytes = 0;
        for (ProposedEntry entry : entries.values()) {
            if (!entry.isOnItsWay() && bytes < bytesMax) {
                failed.add(entry);
                bytes += entry.bytes.length;
            }
        }
        return failed;
    }

    /** Moves the commands of the entries that are older than {@code oldestNanos} to a list. */
    void expire(long oldestNanos, List<PendingCommand> expired) {
        entries.values()
                .removeIf(
                        entry -> {
                            boolean old = entry.commands().get(0).isOlderThan(oldestNanos);
                            if (old) {
                                expired.addAll(entry.commands());
                            }
                            return old;
                        });
    }

    /** Moves the commands of all entries to {@code removed}. */
    void drainTo(List<PendingCommand> removed) {
        entries.values().forEach(entry -> removed.addAll(entry.commands()));
        entries.clear();
    }
}
