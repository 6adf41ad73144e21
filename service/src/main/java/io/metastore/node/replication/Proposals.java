package io.metastore.node.replication;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.apply.Answers;
import io.metastore.apply.ClientWrites;
import io.metastore.apply.Outcome;
import io.metastore.apply.RequestCosts;
import io.metastore.command.Command;
import io.metastore.log.LimitWarning;
import io.metastore.metrics.Meters;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.replication.EntriesInFlight.ProposedEntry;
import io.metastore.node.runtime.Failures;
import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes commands into the replicated log and returns their responses.
 *
 * <p>Commands that arrive in one turn of an event loop, or while earlier entries are being written,
 * are batched into the next entry. If sending an entry fails or the leader changes, the entry is
 * sent again with the same sequence number, and members apply it only once. Responses come from
 * this member's own apply thread, so it does not matter which member led.
 *
 * <p>Any thread submits, the apply thread completes, the timer retries.
 */
public final class Proposals implements Proposer {
    private final long proposerId;
    private final ProposalLimits limits;
    private final Leadership leadership;
    private final EntrySender sender;
    private final Function<Command, byte[]> encoder;
    private final LongSupplier nanoTime;
    private final LongAdder failed = new LongAdder();
    private final OwnFailures ownFailures;
    private final ApplyProgress applyProgress;

    private final Object lock = new Object();
    private final ProposalQueue queue;
    private final EntriesInFlight inFlight;
    private final CommitWait commitWait = new CommitWait();

    /** The most commands that have waited at once for their responses in the last few entries. */
    private int crowd;

    private boolean gathering;
    private boolean stopped;

    /** When the commands that waited were given up, until the next tick has failed them. */
    private OptionalLong givenUpNanos = OptionalLong.empty();

    /** Responses of the entries that are being applied. Apply thread only. */
    private final Deliveries deliveries = new Deliveries();

    /**
     * @param encoder throws an {@link EtcdException} for a command that must not enter the log
     */
    public Proposals(
            long proposerId,
            ProposalLimits limits,
            Leadership leadership,
            EntrySender sender,
            Function<Command, byte[]> encoder,
            LongSupplier nanoTime) {
        this.proposerId = proposerId;
        this.limits = limits;
        this.leadership = leadership;
        this.sender = sender;
        this.encoder = encoder;
        this.nanoTime = nanoTime;
        this.ownFailures = new OwnFailures(nanoTime);
        this.applyProgress = new ApplyProgress(nanoTime);
        this.queue = new ProposalQueue(limits);
        this.inFlight = new EntriesInFlight(proposerId, limits.entriesInFlightMax());
        leadership.onChange(leader -> leaderChanged(leader.memberId()));
    }

    public void measure(Meters meters) {
        meters.gauge(
                "etcd_server_proposals_pending", "Number of proposals in progress.", this::pending);
        meters.counter(
                "etcd_server_proposals_failed_total", "Number of failed proposals.", failed::sum);
    }

    @Override
    public CompletionStage<Message> submit(
            Command command,
            AnswerRoom room,
            String client,
            Executor executor,
            RequestTrace trace) {
        byte[] encoded;
        try {
            encoded = encoder.apply(command);
        } catch (EtcdException e) {
            return refused(e.error());
        }
        if (encoded.length > limits.requestBytesMax()) {
            return refused(EtcdError.REQUEST_TOO_LARGE);
        }
        PendingCommand pending =
                new PendingCommand(
                        client,
                        encoded,
                        ClientWrites.isOne(command),
                        executor,
                        nanoTime.getAsLong(),
                        room);
        pending.keptValues = command.hasAllowance() ? RequestCosts.keptValues(command) : 0;
        pending.excusedNanos = applyProgress.excusedNanos();
        if (trace.isOn()) {
            pending.traceWith(new CommandPhases(trace, nanoTime));
        }
        synchronized (lock) {
            if (stopped) {
                return refused(EtcdError.STOPPED);
            }
            if (!queue.offer(pending)) {
                LimitWarning.WAITING_WRITES.reached();
                return refused(EtcdError.TOO_MANY_REQUESTS);
            }
            // Keepalives are in no hurry. They share the entry after the next commit or tick.
            if (gathering
                    || inFlight.isFull()
                    || (command.hasLeaseKeepAlive() && inFlight.commands() > 0)) {
                return pending.answer();
            }
            gathering = true;
        }
        Deliveries.atEndOfTurn(executor, this::sendGathered);
        return pending.answer();
    }

    /** Sends the commands that arrived in the same turn of the event loop. */
    private void sendGathered() {
        synchronized (lock) {
            gathering = false;
        }
        sendWaiting();
    }

    public boolean isStopped() {
        synchronized (lock) {
            return stopped;
        }
    }

    /** Commands that wait for their response. Any thread. */
    public int pending() {
        synchronized (lock) {
            return queue.size() + inFlight.commands();
        }
    }

    /** A number that stays the same while writes wait and none is committed; 0 if none waits. */
    public long awaitedCommit() {
        synchronized (lock) {
            return commitWait.current(inFlight.uncommitted() > 0, nanoTime.getAsLong());
        }
    }

    @Override
    public void failed(Command own, Throwable failure) {
        ownFailures.log(own, failure);
    }

    @Override
    public boolean isLeaderExpected() {
        return leadership.presence() != LeaderPresence.MISSING;
    }

    /** The waiting clients of an entry that is about to be applied. Apply thread. */
    public Answers answers(long entryProposerId, long sequence) {
        if (entryProposerId != proposerId) {
            return Answers.NONE;
        }
        synchronized (lock) {
            ProposedEntry entry = inFlight.get(sequence);
            if (entry == null) {
                return Answers.NONE;
            }
            entry.commands().forEach(command -> command.enter(Phase.APPLY));
            return command -> entry.commands().get(command).room();
        }
    }

    /** Completes the commands of an applied entry; called for every entry. Apply thread. */
    public void applied(long entryProposerId, long sequence, List<Outcome> outcomes) {
        if (entryProposerId != proposerId) {
            return;
        }
        ProposedEntry entry;
        synchronized (lock) {
            entry = inFlight.remove(sequence);
            commitWait.decided();
        }
        if (entry == null) {
            return;
        }
        if (outcomes.isEmpty()) {
            // This is a repetition, and the first copy has come in a snapshot, without responses.
            entry.commands().forEach(this::timeOut);
        }
        for (int i = 0; i < outcomes.size(); i++) {
            PendingCommand command = entry.commands().get(i);
            Outcome outcome = outcomes.get(i);
            command.applied();
            deliveries.add(command.executor(), () -> command.complete(outcome));
        }
        sendWaiting();
    }

    /** Delivers the responses of the entries applied since the last call. Apply thread. */
    public void flush() {
        deliveries.flush();
    }

    /**
     * Sends entries again that did not reach the leader, and fails commands that have waited too
     * long.
     */
    public void tick() {
        List<PendingCommand> expired = new ArrayList<>();
        synchronized (lock) {
            long oldest =
                    givenUpNanos.orElse(waitClockNanos() - limits.timeoutMillis() * 1_000_000);
            givenUpNanos = OptionalLong.empty();
            long uncommitted = inFlight.uncommitted();
            inFlight.expire(oldest, expired);
            if (inFlight.uncommitted() < uncommitted) {
                commitWait.timedOut(nanoTime.getAsLong());
            }
            queue.expire(oldest, expired);
        }
        expired.forEach(this::timeOut);
        if (leadership.isKnown()) {
            resend(false);
        }
        sendWaiting();
    }

    private void timeOut(PendingCommand command) {
        failed.increment();
        command.fail(leadership.timeoutOf(command.startNanos()));
    }

    /**
     * Sends the entries in flight again after a snapshot has replaced the state. Those that it
     * contains would otherwise hold up all further writes until they time out. Apply thread.
     */
    public void stateReplaced() {
        resend(true);
    }

    /** Lets the commands that wait time out at the next tick, because no response will come. */
    public void giveUp() {
        synchronized (lock) {
            givenUpNanos = OptionalLong.of(waitClockNanos());
        }
    }

    /** Where the apply thread reports on large entries, whose time counts for no timeout. */
    public ApplyProgress applyProgress() {
        return applyProgress;
    }

    private long waitClockNanos() {
        return nanoTime.getAsLong() - applyProgress.excusedNanos();
    }

    /** Fails all waiting commands and rejects new ones. */
    public void stop() {
        List<PendingCommand> waiting = new ArrayList<>();
        synchronized (lock) {
            stopped = true;
            queue.drainTo(waiting);
            inFlight.drainTo(waiting);
        }
        waiting.forEach(command -> command.fail(EtcdError.STOPPED));
    }

    private void leaderChanged(long leaderId) {
        if (leaderId != 0) {
            resend(true);
        }
    }

    private void resend(boolean everything) {
        List<ProposedEntry> entries;
        synchronized (lock) {
            entries = everything ? inFlight.all() : inFlight.failed(limits.bytesPerEntryMax());
        }
        entries.forEach(this::send);
    }

    private void sendWaiting() {
        for (ProposedEntry entry = next(); entry != null; entry = next()) {
            send(entry);
        }
    }

    private @Nullable ProposedEntry next() {
        synchronized (lock) {
            if (queue.isEmpty() || inFlight.isFull() || inFlight.isHeldUp() || isTooFew()) {
                return null;
            }
            crowd = Math.max(pending(), crowd * 7 / 8);
            List<PendingCommand> commands = queue.takeEntry(nanoTime.getAsLong());
            commands.forEach(command -> command.enter(Phase.LOG));
            return commands.isEmpty() ? null : inFlight.add(commands);
        }
    }

    /**
     * Each entry costs messages, wake-ups and often a sync. So while one is under way, the next
     * waits for half of a crowd. Few writers never wait.
     */
    private boolean isTooFew() {
        return queue.size() < crowd / 2 && inFlight.commands() > 0;
    }

    private void send(ProposedEntry entry) {
        byte[] attempt;
        synchronized (lock) {
            attempt = entry.startAttempt();
        }
        sender.send(attempt)
                .whenComplete(
                        (done, failure) -> {
                            if (failure == null) {
                                committed(entry);
                            } else if (Failures.cause(failure) instanceof EntryRejectedException) {
                                rejected(entry);
                            } else {
                                attemptFailed(entry);
                            }
                        });
    }

    private void committed(ProposedEntry entry) {
        synchronized (lock) {
            entry.committed();
            commitWait.decided();
        }
    }

    private void attemptFailed(ProposedEntry entry) {
        synchronized (lock) {
            entry.attemptFailed();
        }
    }

    /**
     * Fails the writes of an entry that the leader has no disk space for, and sends its other
     * commands again without them. Renewals of leases must not wait for space.
     */
    private void rejected(ProposedEntry entry) {
        List<PendingCommand> writes = new ArrayList<>();
        List<PendingCommand> others = new ArrayList<>();
        for (PendingCommand command : entry.commands()) {
            (command.isClientWrite() ? writes : others).add(command);
        }
        synchronized (lock) {
            commitWait.decided();
            if (entry.isRepeated() || !inFlight.remove(entry)) {
                entry.attemptFailed();
                return;
            }
            queue.putBack(others);
        }
        writes.forEach(command -> command.fail(EtcdError.NO_SPACE));
        sendWaiting();
    }

    private static CompletionStage<Message> refused(EtcdError error) {
        return CompletableFuture.failedFuture(error.exception());
    }

    /** Changes how many commands may wait for a place in the log. */
    public void setWaitingMax(int max) {
        queue.setCommandsMax(max);
    }

    /** How many commands may wait for a place in the log. */
    public int waitingMax() {
        return queue.commandsMax();
    }

    /** How large they may be together. */
    public long waitingBytesMax() {
        return limits.queuedBytesMax();
    }
}
