package io.metastore.cli.tool.feed;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthStatusResponse;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.continuous.Location;
import io.metastore.feed.AccessVersion;
import io.metastore.feed.Changes;
import io.metastore.feed.Position;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads all changes of a cluster, with a watch of all keys. Every revision has an event, so a
 * missing number is a gap. From time to time it reads the current revision, and puts a mark with
 * the time of the response behind that revision's events.
 *
 * <p>It begins by reading the revision of its position again, because a restored cluster can have
 * the same ID and the same revisions with other events. Used by one thread. After a failure, which
 * is a {@link StatusRuntimeException}, a new reader continues at the last position.
 */
public final class FeedReader implements AutoCloseable {
    /** No cluster makes this many revisions unseen, but a restore adds them. */
    private static final long RESTORE_JUMP = 1_000_000_000;

    /** Marks are read this long before a whole second, so that they stand for that second. */
    private static final long LEAD_MILLIS = 50;

    private static final long SILENCE_MILLIS_MAX = 30_000;
    private static final int BATCH_BYTES = 512 * 1024;
    private static final int BATCH_RESPONSES = 200;

    /** Receives the steps of the feed. */
    @FunctionalInterface
    public interface Receiver {
        /**
         * Receives one step.
         *
         * @param position the last complete revision
         */
        void accept(Changes step, Position position) throws IOException;
    }

    /**
     * How a feed is read.
     *
     * @param period the time between marks
     * @param strict whether it is a gap if the revision of the position cannot be read again
     */
    public record Pace(Duration period, boolean strict) {}

    private final Channel channel;
    private final ConnectionOptions options;
    private final long periodMillis;
    private final Receiver receiver;
    private final LeaseFeed leases;
    private final MessageDigest digest = Location.sha256();
    private final OutputStream digesting =
            new DigestOutputStream(OutputStream.nullOutputStream(), digest);
    private final BlockingClientCall<WatchRequest, WatchResponse> watch;
    private Position position;
    private long compactRevision;
    private AccessVersion access = AccessVersion.getDefaultInstance();

    /** Whether the revision of the position is still to be read again. */
    private boolean checking;

    private Changes.@Nullable Builder open;
    private @Nullable Changes mark;
    private long markDueMillis;
    private long silentMillis;

    /**
     * @param from the default instance to begin at the current revision
     */
    public FeedReader(
            Channel channel, ConnectionOptions options, Position from, Pace pace, Receiver receiver)
            throws FeedBreak, InterruptedException {
        this.channel = channel;
        this.options = options;
        this.periodMillis = pace.period().toMillis();
        this.receiver = receiver;
        this.leases = new LeaseFeed(channel, options);
        ResponseHeader now = current();
        position = from;
        if (from.getRevision() == 0) {
            position =
                    Position.newBuilder()
                            .setClusterId(now.getClusterId())
                            .setRevision(now.getRevision())
                            .build();
        } else {
            checkContinues(now, pace.strict());
        }
        checking = position.getRevision() > Math.max(1, compactRevision);
        watch =
                Replies.watch(
                        channel, options, Replies.ALL, position.getRevision() + (checking ? 0 : 1));
    }

    private void checkContinues(ResponseHeader now, boolean strict) throws FeedBreak {
        long last = position.getRevision();
        if (now.getClusterId() != position.getClusterId()) {
            throw new FeedBreak(true, "the cluster has another ID");
        }
        if (now.getRevision() < last || now.getRevision() - last >= RESTORE_JUMP) {
            throw new FeedBreak(
                    true, "the revision went from %d to %d".formatted(last, now.getRevision()));
        }
        // At the compact revision itself, etcd may have lost deletions.
        if (compactRevision >= Math.max(2, strict ? last : last + 1)) {
            throw new FeedBreak(
                    false,
                    "the cluster is compacted up to revision %d, and the %s has reached %d"
                            .formatted(compactRevision, strict ? "backup" : "standby", last));
        }
    }

    /** The version of the users at the last mark. */
    public AccessVersion access() {
        return access;
    }

    /** Lets the next mark name all leases. */
    public void repeatLeases() {
        leases.repeatAll();
    }

    /** The revision of the cluster when it was last asked. */
    public long clusterRevision() {
        return mark == null ? position.getRevision() : mark.getRevision();
    }

    /** Reads the next mark as soon as possible, with the present leases. */
    public void hurry() {
        markDueMillis = 0;
        leases.listNext();
    }

    /** Whether a mark has been read, and waits for its events. */
    public boolean hasMark() {
        return mark != null;
    }

    /** Passes on what arrives next. Waits at most for the time between two marks. */
    public void poll() throws FeedBreak, IOException, InterruptedException {
        long wait = markDueMillis - System.currentTimeMillis();
        if (mark == null && open == null && (wait <= 0 || wait > periodMillis)) {
            mark = readMark();
            passMark();
            return;
        }
        wait = mark == null && open == null ? wait : periodMillis;
        WatchResponse response = Replies.next(watch, wait);
        silentMillis = response == null && (mark != null || open != null) ? silentMillis + wait : 0;
        if (silentMillis > SILENCE_MILLIS_MAX) {
            throw Replies.failure("the watch has stalled");
        }
        if (response != null) {
            for (WatchResponse each : withLeases(response)) {
                take(each);
            }
        }
    }

    /** Each question for new leases costs a round trip, so one serves all that has arrived. */
    private List<WatchResponse> withLeases(WatchResponse first) throws InterruptedException {
        if (first.getEventsList().stream()
                .allMatch(event -> leases.knows(event.getKv().getLease()))) {
            return List.of(first);
        }
        List<WatchResponse> arrived = new ArrayList<>();
        long bytes = 0;
        for (WatchResponse next = first; next != null; ) {
            arrived.add(next);
            bytes += next.getSerializedSize();
            next =
                    bytes < BATCH_BYTES && arrived.size() < BATCH_RESPONSES
                            ? Replies.next(watch, 1)
                            : null;
        }
        leases.learn(
                arrived.stream()
                        .flatMap(each -> each.getEventsList().stream())
                        .map(event -> event.getKv().getLease()));
        return arrived;
    }

    private void take(WatchResponse response) throws FeedBreak, IOException {
        if (response.getCanceled()) {
            throw Replies.failure(
                    response.getCompactRevision() > 0
                            ? "the watch fell behind a compaction"
                            : "the watch was cancelled: " + response.getCancelReason());
        }

        for (Event event : response.getEventsList()) {
            long revision = event.getKv().getModRevision();
            if (open != null && open.getRevision() != revision) {
                pass(open, false);
            }
            Changes.Builder step = open == null ? begin(revision) : open;
            open = step.addEvents(event);
            event.writeTo(digesting);
            if (!checking) {
                leases.name(event.getKv().getLease(), step);
            }
        }
        if (open != null && response.getEventsCount() > 0) {
            pass(open, response.getFragment());
        }
    }

    private Changes.Builder begin(long revision) throws FeedBreak {
        long expected = position.getRevision() + (checking ? 0 : 1);
        if (revision != expected) {
            throw new FeedBreak(
                    false,
                    "the watch has sent revision %d instead of %d".formatted(revision, expected));
        }
        return Changes.newBuilder().setRevision(revision);
    }

    private void pass(Changes.Builder step, boolean partial) throws FeedBreak, IOException {
        open = partial ? Changes.newBuilder().setRevision(step.getRevision()) : null;
        if (!partial) {
            ByteString events = ByteString.copyFrom(digest.digest());
            ByteString known = position.getEventsSha256();
            if (checking && !known.isEmpty() && !known.equals(events)) {
                throw new FeedBreak(
                        true,
                        "revision %d has other events than before".formatted(step.getRevision()));
            }
            position =
                    position.toBuilder()
                            .setRevision(step.getRevision())
                            .setEventsSha256(events)
                            .build();
        }
        if (!checking) {
            receiver.accept(step.setPartial(partial).build(), position);
        }
        checking &= partial;
        passMark();
    }

    private void passMark() throws IOException {
        Changes reached = mark;
        if (reached != null
                && !checking
                && open == null
                && reached.getRevision() == position.getRevision()) {
            mark = null;
            leases.named(reached);
            receiver.accept(reached, position);
        }
    }

    /** The time is read last, so that the mark contains nothing that happened after it. */
    private Changes readMark() throws InterruptedException {
        var asked =
                options.limited(AuthGrpc.newFutureStub(channel))
                        .authStatus(AuthStatusRequest.getDefaultInstance());
        Changes.Builder next = Changes.newBuilder();
        leases.list(next);
        ResponseHeader now = current();
        AuthStatusResponse auth = Replies.await(asked);
        access =
                AccessVersion.newBuilder()
                        .setRevision(auth.getAuthRevision())
                        .setEnabled(auth.getEnabled())
                        .build();
        if (now.getClusterId() != position.getClusterId()
                || now.getRevision() < position.getRevision()) {
            throw Replies.failure("another cluster responds");
        }
        long time = System.currentTimeMillis();
        long lead = Math.min(LEAD_MILLIS, periodMillis / 2);
        markDueMillis = (Math.floorDiv(time + lead, periodMillis) + 1) * periodMillis - lead;
        return next.setRevision(now.getRevision())
                .setCompactRevision(compactRevision)
                .setTimeMillis(time)
                .build();
    }

    /** Reads linearizably, and at the known compact revision, which fails if there is a new one. */
    private ResponseHeader current() throws InterruptedException {
        while (true) {
            long oldest = Math.max(1, compactRevision);
            try {
                return options.limited(KVGrpc.newBlockingStub(channel))
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(Replies.ALL)
                                        .setCountOnly(true)
                                        .setRevision(oldest)
                                        .build())
                        .getHeader();
            } catch (StatusRuntimeException e) {
                if (!EtcdError.COMPACTED.message().equals(e.getStatus().getDescription())) {
                    throw e;
                }
                compactRevision = compactRevisionAfter(oldest);
            }
        }
    }

    /** Only the rejection of a watch tells the compact revision cheaply. */
    private long compactRevisionAfter(long compacted) throws InterruptedException {
        var probe = Replies.watch(channel, options, ByteString.EMPTY, compacted);
        try {
            while (true) {
                WatchResponse response = Replies.next(probe, options.commandTimeout().toMillis());
                if (response == null
                        || (response.getCanceled() && response.getCompactRevision() == 0)) {
                    throw Replies.failure("the member does not tell its compact revision");
                }
                if (response.getCompactRevision() > 0) {
                    return response.getCompactRevision();
                }
            }
        } finally {
            probe.cancel("done", null);
        }
    }

    @Override
    public void close() {
        watch.cancel("closed", null);
    }
}
