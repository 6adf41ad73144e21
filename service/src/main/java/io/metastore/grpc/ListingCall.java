package io.metastore.grpc;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.metastore.node.kv.Listing;
import io.metastore.node.kv.ListingTail;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call of Range, RangeStream or Txn. It reads the next piece of a large response whenever the
 * client is ready for it and it has its turn. Event loop.
 */
final class ListingCall<T extends Message> implements PieceTurns.Reader {
    /** Sends a response in the form that its method has. */
    interface Output<T extends Message> {
        void begin(Listing<T> listing);

        void add(ListingTail.Piece piece);
    }

    private final ServerCallStreamObserver<?> observer;
    private final Output<T> output;
    private final PieceTurns turns;
    private @Nullable ListingTail tail;
    private boolean reading = true;
    private volatile boolean ended;

    ListingCall(ServerCallStreamObserver<?> observer, Output<T> output, PieceTurns turns) {
        this.observer = observer;
        this.output = output;
        this.turns = turns;
    }

    void start(Supplier<CompletionStage<Listing<T>>> operation) {
        observer.setOnCancelHandler(this::end);
        observer.setOnReadyHandler(this::readOn);
        operation.get().thenAccept(this::begin).whenComplete((sent, failure) -> stepped(failure));
    }

    /** Any thread. */
    boolean hasEnded() {
        return ended;
    }

    private void begin(Listing<T> listing) {
        if (ended) {
            listing.discard();
        } else {
            tail = listing.tail();
            output.begin(listing);
        }
    }

    private void add(ListingTail.Piece piece) {
        if (!ended) {
            output.add(piece);
        }
    }

    private void stepped(@Nullable Throwable failure) {
        reading = false;
        if (ended) {
            return;
        }
        if (failure != null) {
            end();
            Calls.fail(observer, failure);
        } else if (tail == null || !tail.hasNext()) {
            end();
            observer.onCompleted();
        } else {
            readOn();
        }
    }

    private void readOn() {
        if (!ended && !reading && tail != null) {
            turns.request(this);
        }
    }

    @Override
    public boolean isReady() {
        return observer.isReady();
    }

    @Override
    public CompletionStage<?> readPiece() {
        reading = true;
        return Objects.requireNonNull(tail)
                .next()
                .thenAccept(this::add)
                .whenComplete((sent, failure) -> stepped(failure));
    }

    private void end() {
        ended = true;
        if (tail != null) {
            turns.leave(this);
            tail.close();
        }
    }
}
