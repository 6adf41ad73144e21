package io.metastore.engine.memory;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.EncodedHistory;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a published state. Closing it allows the garbage collector to free what nothing
 * else uses.
 */
final class MemorySnapshot implements Snapshot, EncodedHistory {
    private volatile @Nullable State state;

    private final Runnable closed;

    MemorySnapshot(State state, Runnable closed) {
        this.state = state;
        this.closed = closed;
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        return state().root(keyspace).get(key);
    }

    @Override
    public Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
        return state().root(keyspace).scan(from, to, direction);
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        return get(latest, key);
    }

    @Override
    public Cursor scanMetadata(
            Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
        return scan(latest, from, to, direction);
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        return Math.min(max, state().root(keyspace).count(from, to));
    }

    @Override
    public void forEach(Keyspace history, Receiver receiver) {
        new ChainWriter(history, receiver).write(state());
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public void skipKeyCache() {
        // There is none.
    }

    @Override
    public boolean countsWithoutScan() {
        return true;
    }

    @Override
    public long appliedIndex() {
        return state().appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return state().appliedTerm();
    }

    @Override
    public void close() {
        state = null;
        closed.run();
    }

    private State state() {
        State current = state;
        if (current == null) {
            throw new IllegalStateException("the snapshot is closed");
        }
        return current;
    }
}
