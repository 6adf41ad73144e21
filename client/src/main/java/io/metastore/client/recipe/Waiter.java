package io.metastore.client.recipe;

import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.Condition;
import io.metastore.client.kv.KeyEvent;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.Range.Order;
import io.metastore.client.kv.Txn;
import io.metastore.client.kv.TxnAnswer;
import io.metastore.client.spi.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Puts the key of a lease into the queue of a name, and waits until it is the oldest. While it
 * waits, it watches the nearest older key alone. Confined to the loop.
 */
public final class Waiter implements ResumingWatch.Listener {
    private final Connection connection;
    private final Loop loop;
    private final Wish wish;
    private final Bytes key;
    private final KeyRemoval removal;
    private final CompletableFuture<Turn> turn = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private long enteredNanos;
    private long createRevision;
    private @Nullable ResumingWatch watch;
    private boolean stopped;

    public Waiter(Connection connection, Loop loop, Wish wish) {
        this.connection = connection;
        this.loop = loop;
        this.wish = wish;
        this.key = QueueKeys.key(wish.name(), wish.lease());
        this.removal = new KeyRemoval(connection, loop, key, wish.alive());
    }

    /** Enters the queue. The stage completes on the loop when the key is the oldest. */
    public CompletionStage<Turn> start() {
        enter();
        return turn;
    }

    /** Leaves the queue. The stage completes when the key is gone. */
    public CompletionStage<Void> stop() {
        if (!stopped) {
            stopped = true;
            if (watch != null) {
                watch.close();
                leave();
            }
        }
        return left;
    }

    /** Harmless to repeat: if the first attempt has put the key, the second one finds it. */
    private void enter() {
        Range oldest = queue().withOrder(Order.OLDEST_FIRST);
        Txn txn =
                Txn.of(new Put(key, wish.proposal(), wish.lease()), oldest)
                        .when(Condition.absent(key))
                        .orElse(Range.key(key));
        repeat(txn)
                .whenComplete(
                        (answer, failure) -> {
                            if (failure != null) {
                                notEntered(failure);
                            } else if (answer.succeeded()) {
                                entered(answer);
                            } else {
                                found(answer.range(0).first());
                            }
                        });
    }

    private Range queue() {
        return Range.prefix(QueueKeys.prefix(wish.name())).withLimit(1);
    }

    /** A free name takes one request. */
    private void entered(TxnAnswer response) {
        createRevision = response.revision();
        if (!stopped && response.range(1).first().filter(kv -> kv.key().equals(key)).isPresent()) {
            turn.complete(new Turn(key, createRevision));
        } else {
            look();
        }
    }

    private void notEntered(Throwable failure) {
        if (stopped) {
            removal.removeUncertain(enteredNanos).thenRun(() -> left.complete(null));
        } else {
            fail(failure);
            left.complete(null);
        }
    }

    private void found(Optional<KeyValue> existing) {
        createRevision = existing.map(KeyValue::createRevision).orElse(0L);
        boolean sameProposal =
                existing.filter(kv -> kv.value().equals(wish.proposal())).isPresent();
        if (sameProposal || stopped) {
            look();
            return;
        }
        Txn change =
                Txn.of(new Put(key, wish.proposal(), wish.lease()))
                        .when(Condition.created(key, createRevision));
        repeat(change).whenComplete((answer, failure) -> lookUnless(failure));
    }

    private void lookUnless(@Nullable Throwable failure) {
        if (failure == null) {
            look();
        } else {
            fail(failure);
            leave();
        }
    }

    private void look() {
        if (stopped) {
            leave();
            return;
        }
        Range older = queue().withOrder(Order.NEWEST_FIRST).createdUntil(createRevision - 1);
        repeat(Txn.of(Range.key(key), older))
                .whenComplete(
                        (answer, failure) -> {
                            if (failure != null || stopped) {
                                lookUnless(failure);
                            } else {
                                looked(answer);
                            }
                        });
    }

    private void looked(TxnAnswer answer) {
        boolean entered =
                answer.range(0)
                        .first()
                        .filter(kv -> kv.createRevision() == createRevision)
                        .isPresent();
        Optional<KeyValue> older = answer.range(1).first();
        if (!entered) {
            // Somebody has deleted the key. If the lease has ended, this attempt fails.
            enter();
        } else if (older.isEmpty()) {
            turn.complete(new Turn(key, createRevision));
        } else {
            watch =
                    ResumingWatch.open(
                            connection,
                            loop,
                            Range.key(older.get().key()),
                            answer.revision() + 1,
                            this);
        }
    }

    @Override
    public void changed(List<KeyEvent> events) {
        if (events.stream().anyMatch(KeyEvent::deleted)) {
            lookAgain();
        }
    }

    @Override
    public void ended(MetaStoreException failure) {
        lookAgain();
    }

    private void lookAgain() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
        look();
    }

    private CompletionStage<TxnAnswer> repeat(Txn txn) {
        return Repeat.request(
                loop,
                () -> !stopped,
                () -> {
                    enteredNanos = loop.nanoTime();
                    return connection.txn(txn);
                });
    }

    private void fail(Throwable failure) {
        if (!(failure instanceof CancellationException)) {
            turn.completeExceptionally(failure);
        }
    }

    private void leave() {
        removal.remove(createRevision).thenRun(() -> left.complete(null));
    }
}
