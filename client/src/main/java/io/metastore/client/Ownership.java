package io.metastore.client;

import io.metastore.api.EtcdError;
import io.metastore.client.kv.Condition;
import io.metastore.client.kv.KeyEvent;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.RangeAnswer;
import io.metastore.client.kv.Txn;
import io.metastore.client.kv.TxnAnswer;
import io.metastore.client.recipe.KeyRemoval;
import io.metastore.client.recipe.Repeat;
import io.metastore.client.recipe.ResumingWatch;
import io.metastore.client.recipe.Turn;
import io.metastore.client.spi.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A name that a session owns: a lock, or the leadership of an election. Any thread. */
final class Ownership implements ResumingWatch.Listener {
    private final Session session;
    private final String name;
    private final Turn turn;
    private final AtomicBoolean over = new AtomicBoolean();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final Consumer<SessionEnd> sessionEnded = reason -> end();

    /** Confined to the loop. */
    private @Nullable ResumingWatch watch;

    Ownership(Session session, String name, Turn turn) {
        this.session = session;
        this.name = name;
        this.turn = turn;
    }

    Turn turn() {
        return turn;
    }

    Session session() {
        return session;
    }

    boolean isHeld() {
        return session.isAlive() && !over.get();
    }

    /** Completes when the ownership has ended without being released. */
    CompletionStage<Void> lost() {
        session.loop().execute(this::observe);
        return lost.minimalCompletionStage();
    }

    /** Watches the key, which somebody else could delete. Most owners do not ask for it. */
    private void observe() {
        if (watch == null && !over.get()) {
            watchFrom(turn.createRevision() + 1);
            session.whenEnded(sessionEnded);
        }
    }

    private void watchFrom(long revision) {
        watch =
                ResumingWatch.open(
                        session.store().connection(),
                        session.loop(),
                        Range.key(turn.key()),
                        revision,
                        this);
    }

    @Override
    public void changed(List<KeyEvent> events) {
        if (events.stream().anyMatch(KeyEvent::deleted)) {
            end();
        }
    }

    @Override
    public void ended(MetaStoreException failure) {
        // Without the permission to read the key, the session still tells when it ends.
        if (failure.is(EtcdError.COMPACTED)) {
            Connection connection = session.store().connection();
            Repeat.request(
                            session.loop(),
                            () -> !over.get(),
                            () -> connection.range(Range.key(turn.key())))
                    .thenAccept(this::found);
        }
    }

    /** The deletion may be among the compacted events. */
    private void found(RangeAnswer key) {
        if (key.first().filter(kv -> kv.createRevision() == turn.createRevision()).isEmpty()) {
            end();
        } else if (!over.get()) {
            watchFrom(key.revision() + 1);
        }
    }

    private void end() {
        stopObserving();
        if (!over.getAndSet(true)) {
            session.names().free(name);
            released.complete(null);
            session.callback(() -> lost.complete(null));
        }
    }

    private void stopObserving() {
        session.forget(sessionEnded);
        if (watch != null) {
            watch.close();
        }
    }

    TxnAnswer commit(Txn writes) {
        if (!isHeld()) {
            throw new LockLostException(name);
        }
        Txn guarded = Txn.of(writes).when(Condition.created(turn.key(), turn.createRevision()));
        TxnAnswer answer = Blocking.response(session.store().connection().txn(guarded));
        if (!answer.succeeded()) {
            throw new LockLostException(name);
        }
        return (TxnAnswer) answer.answers().get(0);
    }

    /** Deletes the key. The stage completes when it is gone; later calls change nothing. */
    CompletionStage<Void> release() {
        if (!session.isAlive()) {
            // The end of the lease deletes the key.
            released.complete(null);
        }
        if (!over.getAndSet(true)) {
            session.loop()
                    .execute(
                            () -> {
                                stopObserving();
                                removal()
                                        .remove(turn.createRevision())
                                        .thenRun(
                                                () -> {
                                                    session.names().free(name);
                                                    released.complete(null);
                                                });
                            });
        }
        return released;
    }

    private KeyRemoval removal() {
        return new KeyRemoval(
                session.store().connection(), session.loop(), turn.key(), session::isAlive);
    }
}
