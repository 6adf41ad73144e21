package io.metastore.node.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commands that wait for a place in an entry. Clients take turns, so that one that sends much
 * does not delay the others. Guarded by the lock of {@link Proposals}.
 */
final class ProposalQueue {
    /** A client's turn ends when it has filled so much of an entry. */
    static final int TURN_BYTES = 64 << 10;

    private final ProposalLimits limits;

    /**
     * The commands of each client, oldest first; none is without. The next turn belongs to the
     * first client.
     */
    private final Map<String, Deque<PendingCommand>> clients = new LinkedHashMap<>();

    private final LargeWrites largeWrites;
    private volatile int commandsMax;
    private int size;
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

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /**
     * Adds a command at the end. Returns false if the queue is full. A client without any command
     * in it can always add one, so that others cannot keep it out.
     */
    boolean offer(PendingCommand command) {
        boolean full =
                size >= commandsMax || bytes + command.encoded().length > limits.queuedBytesMax();
        if (full && clients.containsKey(command.client())) {
            return false;
        }
        largeWrites.arrived(command.client(), command.startNanos());
        commandsOf(command).addLast(command);
        count(command, 1);
        return true;
    }

    private Deque<PendingCommand> commandsOf(PendingCommand command) {
        return clients.computeIfAbsent(command.client(), added -> new ArrayDeque<>());
    }

    private void count(PendingCommand command, int sign) {
        size += sign;
        bytes += (long) sign * command.encoded().length;
    }

    /** Puts commands back at the front, in their order. They count, but are never rejected. */
    void putBack(List<PendingCommand> earlier) {
        for (int i = earlier.size() - 1; i >= 0; i--) {
            commandsOf(earlier.get(i)).addFirst(earlier.get(i));
            count(earlier.get(i), 1);
        }
    }

    /** Removes the commands of the next entry; none if all that wait are large and must wait. */
    List<PendingCommand> takeEntry(long now) {
        List<PendingCommand> taken = new ArrayList<>();
        long left = limits.bytesPerEntryMax();
        String client = next(now);
        while (client != null && (taken.isEmpty() || fits(clients.get(client), left, taken))) {
            Deque<PendingCommand> commands = clients.remove(client);
            left -= takeTurn(commands, left, taken, now);
            if (!commands.isEmpty()) {
                clients.put(client, commands);
            }
            client = next(now);
        }
        return taken;
    }

    /** The client whose turn it is. */
    private @Nullable String next(long now) {
        for (var client : clients.entrySet()) {
            if (!largeWrites.mustWait(client.getValue().element(), now)) {
                return client.getKey();
            }
        }
        return null;
    }

    /** Takes at least one command. Returns the size of those that it has taken. */
    private long takeTurn(
            Deque<PendingCommand> commands, long left, List<PendingCommand> taken, long now) {
        long turn = 0;
        do {
            PendingCommand command = commands.removeFirst();
            count(command, -1);
            largeWrites.taken(command, now);
            turn += command.sizeBytes();
            taken.add(command);
        } while (!commands.isEmpty() && turn < TURN_BYTES && fits(commands, left - turn, taken));
        return turn;
    }

    /** Large commands have entries of their own, so that no others wait until they are written. */
    private boolean fits(Deque<PendingCommand> commands, long left, List<PendingCommand> taken) {
        return taken.size() < limits.commandsPerEntryMax()
                && commands.element().sizeBytes() <= Math.min(left, LargeWrites.BYTES_MIN - 1);
    }

    /** Moves the commands that arrived before {@code oldestNanos} to {@code expired}. */
    void expire(long oldestNanos, List<PendingCommand> expired) {
        int before = expired.size();
        for (Deque<PendingCommand> commands : clients.values()) {
            while (!commands.isEmpty() && commands.element().isOlderThan(oldestNanos)) {
                expired.add(commands.removeFirst());
            }
        }
        clients.values().removeIf(Deque::isEmpty);
        expired.subList(before, expired.size()).forEach(command -> count(command, -1));
    }

    /** Moves all commands to {@code removed}. */
    void drainTo(List<PendingCommand> removed) {
        clients.values().forEach(removed::addAll);
        clients.clear();
        size = 0;
        bytes = 0;
    }
}
