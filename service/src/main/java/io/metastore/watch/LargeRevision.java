package io.metastore.watch;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.PieceBudget;
import io.metastore.mvcc.RevisionEvents;
import io.metastore.mvcc.RevisionEvents.Piece;
import io.metastore.watch.PageReads.Held;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends one watcher a revision whose previous values are too large to be in memory at once, such as
 * the deletion of a whole prefix (ADR 0078). It reads a piece whenever the client has taken the one
 * before.
 *
 * <p>If the client allows fragments, the pieces become fragments. Otherwise they are parts of one
 * response, which begins with its length, so a first pass only adds up their sizes. Event loop of
 * the stream, which sends nothing else meanwhile.
 */
final class LargeRevision implements AutoCloseable {
    private static final long PIECE_BYTES = 256 << 10;

    /** The largest message of protobuf. */
    private static final long RESPONSE_BYTES_MAX = Integer.MAX_VALUE;

    private final WatchHub hub;
    private final CatchUp request;
    private final Watcher watcher;
    private final WatchResponses responses;
    private final WatchSink sink;
    private final Executor stream;
    private final RevisionEvents events;
    private final HeldState state;

    /** Each makes one call of the sink. */
    private final Queue<Runnable> unsent = new ArrayDeque<>();

    private Runnable releasePiece = () -> {};
    private boolean measuring;
    private long eventBytes;

    /** Negative after the last piece. */
    private long nextSub;

    private boolean reading;
    private boolean hasSent;
    private boolean closed;
    private @Nullable Throwable failure;

    /**
     * @param request the read of one watcher that has found its first revision too large
     * @param stream runs a task on the event loop, and then calls {@link #proceed}
     */
    LargeRevision(
            WatchHub hub,
            CatchUp request,
            WatchResponses responses,
            WatchSink sink,
            Executor stream) {
        this.hub = hub;
        this.request = request;
        this.responses = responses;
        this.sink = sink;
        this.stream = stream;
        watcher = request.members().get(0).watcher();
        events =
                new RevisionEvents(
                        request.fromRevision(), watcher.spec().range(), watcher.spec()::wants);
        state = hub.environment().history().hold();
        measuring = !watcher.spec().fragment();
    }

    CatchUp request() {
        return request;
    }

    /** Whether the client has got some of the revision. */
    boolean hasSent() {
        return hasSent;
    }

    /** Why it has ended early; null if it has not. */
    @Nullable Throwable failure() {
        return failure;
    }

    /** Sends and reads as far as the client is ready. Returns whether it has ended. */
    boolean proceed() {
        if (failure != null || (watcher.removed() && !hasSent)) {
            return true;
        }
        while (!unsent.isEmpty() && sink.isReady()) {
            hasSent = true;
            unsent.remove().run();
        }
        if (!unsent.isEmpty() || closed) {
            return false;
        }
        releasePiece.run();
        if (nextSub >= 0 && !reading && sink.isReady()) {
            readFrom(nextSub);
        }
        return nextSub < 0;
    }

    @Override
    public void close() {
        closed = true;
        unsent.clear();
        releasePiece.run();
        state.close();
    }

    private void readFrom(long sub) {
        reading = true;
        Function<AnswerRoom, Piece> read =
                room ->
                        state.read(
                                txn -> events.read(txn, sub, new PieceBudget(room, PIECE_BYTES)));
        hub.reads()
                .run(ReadQueue.LARGE_LANE, read)
                .whenComplete(
                        (piece, thrown) ->
                                stream.execute(
                                        thrown == null
                                                ? () -> onPiece(piece)
                                                : () -> onFailure(thrown)));
    }

    private void onPiece(Held<Piece> held) {
        reading = false;
        releasePiece = held.release();
        nextSub = held.page().nextSub();
        if (closed) {
            releasePiece.run();
        } else if (measuring) {
            measure(held.page());
        } else {
            enqueue(held.page());
        }
    }

    /** A piece that has found no memory is read again. */
    private void onFailure(Throwable thrown) {
        reading = false;
        if (WatchFailures.errorOf(thrown) != EtcdError.TOO_MANY_REQUESTS) {
            failure = thrown;
        }
    }

    private void measure(Piece piece) {
        eventBytes += part(piece).getSerializedSize();
        WatchResponse head = head();
        if (head.getSerializedSize() + eventBytes > RESPONSE_BYTES_MAX) {
            failure = EtcdError.ANSWER_TOO_LARGE.exception();
        } else if (piece.isLast()) {
            measuring = false;
            nextSub = 0;
            unsent.add(() -> sink.sendHead(head, eventBytes));
        }
    }

    private void enqueue(Piece piece) {
        watcher.setQuiet(false);
        watcher.shown(piece.events());
        if (watcher.spec().fragment()) {
            WatchResponse all =
                    head().toBuilder()
                            .addAllEvents(piece.events())
                            .setFragment(!piece.isLast())
                            .build();
            responses.fragments(all).forEach(fragment -> unsent.add(() -> sink.send(fragment)));
        } else {
            unsent.add(() -> sink.sendPart(part(piece), piece.isLast()));
        }
    }

    private WatchResponse head() {
        return responses.progress(watcher.id(), events.revision());
    }

    private static WatchResponse part(Piece piece) {
        return WatchResponse.newBuilder().addAllEvents(piece.events()).build();
    }
}
