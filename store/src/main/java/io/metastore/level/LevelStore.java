package io.metastore.level;

import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.IntConsumer;

/** The level of the cluster in the applied state. The apply thread changes it, any thread reads. */
public final class LevelStore {
    /** Absent at level 0. */
    private static final byte[] KEY = "level".getBytes(StandardCharsets.US_ASCII);

    /**
     * The level that the files of a state need, if a release up to 0.7.0 has restored it below
     * that. It may differ between members.
     */
    private static final byte[] PROGRAM_KEY = "programLevel".getBytes(StandardCharsets.US_ASCII);

    private final Engine engine;
    private volatile int level;
    private IntConsumer listener = met -> {};

    /**
     * @throws IllegalStateException if the state has a level that this program cannot run at
     */
    public LevelStore(Engine engine) {
        this.engine = engine;
        reload();
    }

    /**
     * Tells the listener the present level at once, and each higher one before it takes effect,
     * even one that this program cannot run at. To be called before the log is applied.
     */
    public void beforeEachLevel(IntConsumer listener) {
        this.listener = listener;
        listener.accept(Math.max(level, stored(PROGRAM_KEY)));
    }

    public int current() {
        return level;
    }

    public boolean isAtLeast(Level wanted) {
        return level >= wanted.number();
    }

    /**
     * Raises the level from the next command on. Does nothing if it is that high already.
     *
     * @throws IllegalStateException if this program cannot run at that level
     */
    public void raise(WriteBatch batch, int to) {
        if (meet(to)) {
            store(batch, KEY, to);
        }
    }

    /**
     * Reads the level after the state of the engine was replaced. Levels never fall.
     *
     * @throws IllegalStateException if this program cannot run at that level
     */
    public void reload() {
        meet(stored(KEY));
        if (stored(PROGRAM_KEY) > level) {
            listener.accept(stored(PROGRAM_KEY));
            enableDeltas(stored(PROGRAM_KEY));
        }
    }

    /** Whether the memory engine would count the deltas of this state. */
    public static boolean allowsDeltas(View state) {
        return Math.max(stored(state, KEY), stored(state, PROGRAM_KEY)) >= Level.DELTAS.number();
    }

    private int stored(byte[] key) {
        return stored(engine, key);
    }

    private static int stored(View state, byte[] key) {
        byte[] row = state.get(Keyspace.META, key);
        return row == null ? 0 : ByteBuffer.wrap(row).getInt();
    }

    private static void store(WriteBatch batch, byte[] key, int level) {
        batch.put(Keyspace.META, key, ByteBuffer.allocate(Integer.BYTES).putInt(level).array());
    }

    private boolean meet(int met) {
        if (met <= level) {
            return false;
        }
        listener.accept(met);
        if (met > Level.HIGHEST.number()) {
            throw new IllegalStateException(
                    ("the cluster is at level %d, and this program can only run up to level %d."
                                    + " Install the version of MetaStore that the other members run")
                            .formatted(met, Level.HIGHEST.number()));
        }
        level = met;
        enableDeltas(met);
        return true;
    }

    private void enableDeltas(int programLevel) {
        if (programLevel >= Level.DELTAS.number()) {
            engine.deltas().enable();
        }
    }
}
