package io.metastore.copy.follower;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.metastore.api.admin.FollowedTenants;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.feed.ImportStep;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Packs steps into the imports of one epoch. While an import is on its way, steps gather for the
 * next one; full ones follow at once, so that a distant standby is kept busy. An import takes
 * effect only once, so all that are unconfirmed can be repeated after a failure. It never waits.
 * Any thread.
 */
public final class ImportSender {
    private static final int IN_FLIGHT_MAX = 4;

    private final Function<ImportRequest, CompletionStage<StandbyStatusResponse>> standby;
    private final Runnable onAnswer;
    private final int bytesMax;
    private final long epoch;

    /** Where complete steps end, counted from the first byte of the epoch. */
    private final Deque<Long> ends = new ArrayDeque<>();

    /** In the order of their sequence. The first one is always on its way. */
    private final Deque<ImportRequest> unconfirmed = new ArrayDeque<>();

    /** Those that have overtaken an earlier one, and so had no effect. */
    private final Set<Long> early = new HashSet<>();

    private ByteString waiting = ByteString.EMPTY;
    private long sentBytes;
    private long sequence;
    private long primaryRevision;
    private @Nullable FollowedTenants tenants;
    private StandbyStatusResponse status;
    private @Nullable RuntimeException failure;

    /** Counts the repetitions. A failure of an earlier round has been dealt with. */
    private int round;

    /**
     * @param claim the response that has begun the epoch
     * @param onAnswer runs after each response and each failure
     */
    public ImportSender(
            StandbyStatusResponse claim,
            Function<ImportRequest, CompletionStage<StandbyStatusResponse>> standby,
            Runnable onAnswer) {
        this.standby = standby;
        this.onAnswer = onAnswer;
        this.bytesMax = claim.getImportBytesMax();
        this.epoch = claim.getState().getEpoch();
        this.status = claim;
        this.sequence = claim.getState().getSequence();
    }

    /** The standby after the last confirmed import. */
    public synchronized StandbyStatusResponse status() {
        return status;
    }

    /** Tells the standby how far its primary has come, with the next import. */
    public synchronized void primaryIsAt(long revision) {
        primaryRevision = revision;
    }

    /** Tells the standby about its other tenants, with the next import that has room. */
    synchronized void tenantsAre(FollowedTenants now) {
        tenants = now;
    }

    public synchronized void add(ImportStep step) {
        waiting = waiting.concat(delimited(step));
        if (!step.getChanges().getPartial()) {
            ends.add(sentBytes + waiting.size());
        }
        sendDue();
    }

    /** A message after its length. */
    static ByteString delimited(MessageLite message) {
        byte[] bytes = new byte[CodedOutputStream.computeMessageSizeNoTag(message)];
        try {
            CodedOutputStream.newInstance(bytes).writeMessageNoTag(message);
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot be written", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    /** Whether the caller should add more. */
    synchronized boolean hasRoom() {
        return waiting.size() < bytesMax;
    }

    /** Whether the standby has all complete steps. */
    synchronized boolean isFlushed() {
        return ends.isEmpty() && unconfirmed.isEmpty();
    }

    /** The sequence of the import whose response is awaited; 0 if there is none. */
    synchronized long awaited() {
        return unconfirmed.isEmpty() ? 0 : unconfirmed.getFirst().getSequence();
    }

    /** Shows other followers that this one is alive. Does nothing in the middle of a large step. */
    synchronized void beat() {
        if (failure == null && unconfirmed.isEmpty() && status.getState().getWaitingBytes() == 0) {
            begin(0, false);
        }
    }

    /** Why nothing is sent; null if all is well. */
    public synchronized @Nullable RuntimeException failure() {
        return failure;
    }

    /** Stops sending, as after a failure. */
    synchronized void fail(RuntimeException cause) {
        failure = failure == null ? cause : failure;
    }

    /** Goes on after a failure. */
    public synchronized void repeat() {
        failure = null;
        round++;
        early.clear();
        List.copyOf(unconfirmed).forEach(this::call);
        sendDue();
    }

    private void sendDue() {
        while (failure == null
                && unconfirmed.size() < IN_FLIGHT_MAX
                && (waiting.size() >= bytesMax || (unconfirmed.isEmpty() && !ends.isEmpty()))) {
            long end = sentBytes;
            while (!ends.isEmpty() && ends.getFirst() - sentBytes <= bytesMax) {
                end = ends.removeFirst();
            }
            boolean more = end == sentBytes;
            begin(more ? bytesMax : (int) (end - sentBytes), more);
        }
    }

    private void begin(int bytes, boolean more) {
        var next = ImportRequest.newBuilder();
        if (tenants != null && bytes + tenants.getSerializedSize() < bytesMax) {
            next.setTenants(tenants);
            tenants = null;
        }
        ImportRequest request =
                next.setEpoch(epoch)
                        .setSequence(++sequence)
                        .setData(waiting.substring(0, bytes))
                        .setMore(more)
                        .setPrimaryRevision(primaryRevision)
                        .build();
        waiting = waiting.substring(bytes);
        sentBytes += bytes;
        unconfirmed.add(request);
        call(request);
    }

    private void call(ImportRequest request) {
        int sent = round;
        var _ =
                standby.apply(request)
                        .whenComplete(
                                (response, cause) -> {
                                    answered(sent, request, response, cause);
                                    onAnswer.run();
                                });
    }

    private synchronized void answered(
            int sent,
            ImportRequest request,
            @Nullable StandbyStatusResponse response,
            @Nullable Throwable cause) {
        if (failure != null || sent != round) {
            return;
        }
        if (response == null || response.getState().getEpoch() != epoch) {
            failure =
                    cause == null
                            ? new Displaced()
                            : Status.fromThrowable(cause).asRuntimeException();
            return;
        }
        long confirmed = response.getState().getSequence();
        if (confirmed < request.getSequence()) {
            early.add(request.getSequence());
        }
        if (confirmed > status.getState().getSequence()) {
            status = response;
            unconfirmed.removeIf(earlier -> earlier.getSequence() <= confirmed);
        }
        ImportRequest first = unconfirmed.peek();
        if (first != null && early.remove(first.getSequence())) {
            call(first);
        }
        sendDue();
    }

    /** Another follower or a change of the mode has begun a new epoch. */
    public static final class Displaced extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Displaced() {
            super("another command has taken over the standby");
        }
    }
}
