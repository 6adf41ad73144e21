package io.metastore.node.replication;

import io.metastore.sharing.FairQueue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that wait for a place in an entry. Guarded by the lock of {@link Proposals}. */
final class ProposalQueue {
    /** A client's turn ends when it has filled so much of an entry. */
    static final int TURN_BYTES = 64 << 10;

    /** An entry is applied in memory, and each of these may take as much as a whole request. */
    private static final int KEPT_VALUES_MAX = 8;

    private final ProposalLimits limits;

    private final FairQueue<PendingCommand> waiting = new FairQueue<>();
    private final LargeWrites largeWrites;
    private volatile int commandsMax;
    private long bytes;

    ProposalQueue(ProposalLimits limits) {
        this.limits = limits;
        this.commandsMax = limits.queuedCommandsMax();
        this.largeWrites = new LargeWrites(limits.largeBytesPerSecond());
    }

    /** Any thread. */
    void setCommandsMax(int max) {
        commandsMax = max;
    }

    int commandsMax() {
        return commandsMax;
    }

    int size() {
        return waiting.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    /**
     * Adds a command at the end. Returns false if the queue is full. A client without any command
     * in it can always add one, so that others cannot keep it out.
     */
    boolean offer(PendingCommand command) {
        boolean full =
                size() >= commandsMax || bytes + command.encoded().length > limits.queuedBytesMax();
        if (full && waiting.size(command.client()) > 0) {
            return false;
        }
        largeWrites.arrived(command.client(), command.startNanos());
        waiting.add(command.client(), command);
        bytes += command.encoded().length;
        return true;
    }

    /** Puts commands back at the front, in their order. They count, but are never rejected. */
    void putBack(List<PendingCommand> earlier) {
        for (int i = earlier.size() - 1; i >= 0; i--) {
            PendingCommand command = earlier.get(i);
            waiting.putBack(command.client(), command);
            bytes += command.encoded().length;
        }
    }

    /** Removes the commands of the next entry; none if all that wait are large and must wait. */
    List<PendingCommand> takeEntry(long now) {
        List<PendingCommand> taken = new ArrayList<>();
        long left = limits.bytesPerEntryMax();
        String client = next(now);
        while (client != null && (taken.isEmpty() || fits(client, left, taken))) {
            left -= takeTurn(client, left, taken, now);
            client = next(now);
        }
        return taken;
    }

    private @Nullable String next(long now) {
        return waiting.next((client, first) -> !largeWrites.mustWait(first, now));
    }

    /** Takes at least one command. Returns the size of those that it has taken. */
    private long takeTurn(String client, long left, List<PendingCommand> taken, long now) {
        long turn = 0;
        do {
            PendingCommand command = waiting.take(client);
            bytes -= command.encoded().length;
            largeWrites.taken(command, now);
            turn += command.sizeBytes();
            taken.add(command);
        } while (turn < TURN_BYTES && fits(client, left - turn, taken));
        return turn;
    }

    /** Large commands have entries of their own, so that no others wait until they are written. */
    private boolean fits(String client, long left, List<PendingCommand> taken) {
        PendingCommand first = waiting.first(client);
        return first != null
                && taken.size() < limits.commandsPerEntryMax()
                && first.sizeBytes() <= Math.min(left, LargeWrites.BYTES_MIN - 1)
                && (first.keptValues == 0
                        || first.keptValues + taken.stream().mapToInt(one -> one.keptValues).sum()
                                <= KEPT_VALUES_MAX);
    }

    /** Moves the commands that arrived before {@code oldestNanos} to {@code expired}. */
    void expire(long oldestNanos, List<PendingCommand> expired) {
        int before = expired.size();
        waiting.removeWhile(command -> command.isOlderThan(oldestNanos), expired);
        for (PendingCommand command : expired.subList(before, expired.size())) {
            bytes -= command.encoded().length;
        }
    }

    /** Moves all commands to {@code removed}. */
    void drainTo(List<PendingCommand> removed) {
        waiting.removeWhile(any -> true, removed);
        bytes = 0;
    }
}
