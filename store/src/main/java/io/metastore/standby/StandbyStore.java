package io.metastore.standby;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.admin.FollowedTenants;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.engine.Cursor;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The mode of the cluster, and the imports that wait for their last part. Only the apply thread
 * changes them. Other threads see a change after its commit, together with the data that it admits.
 */
public final class StandbyStore {
    /** The most that may wait for its last part: one revision, on the heap of each member. */
    public static final long WAITING_BYTES_MAX = 128 << 20;

    /** The state of a tenant that serves nobody until it is restored or follows a primary. */
    public static final StandbyState AWAITING =
            StandbyState.newBuilder().setMode(Mode.LOADING).build();

    /** Absent in a cluster that has never been a standby. */
    private static final byte[] STATE = "standby".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] PARTS = "standby/".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PARTS_END = "standby0".getBytes(StandardCharsets.US_ASCII);

    private final Engine engine;
    private final List<Consumer<StandbyState>> listeners = new CopyOnWriteArrayList<>();
    private StandbyState applied;
    private volatile StandbyState committed;

    public StandbyStore(Engine engine) {
        this.engine = engine;
        applied = read(engine);
        committed = applied;
    }

    /** The state in a view. */
    public static StandbyState read(View view) {
        byte[] row = view.get(Keyspace.META, STATE);
        try {
            return row == null ? StandbyState.getDefaultInstance() : StandbyState.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the row of the standby cannot be decoded", e);
        }
    }

    public static boolean awaitsData(StandbyState state) {
        return state.getMode() == Mode.LOADING && state.getPrimary().isEmpty();
    }

    /** The state of a tenant, with the later times that "default" has for it while it is idle. */
    public static StandbyState withIdleTime(StandbyState tenant, StandbyState ofDefault) {
        FollowedTenants told = ofDefault.getTenants();
        if (told.getUnixMillis() <= tenant.getMarkUnixMillis()
                || Collections.binarySearch(told.getIdleEpochsList(), tenant.getEpoch()) < 0) {
            return tenant;
        }
        return tenant.toBuilder()
                .setMarkUnixMillis(told.getUnixMillis())
                .setImportedUnixSeconds(ofDefault.getImportedUnixSeconds())
                .build();
    }

    /** Lets a new tenant begin as {@link #AWAITING}. */
    public static void await(WriteBatch batch) {
        batch.put(Keyspace.META, STATE, AWAITING.toByteArray());
    }

    /** Gives a tenant from a snapshot the mode that it had in the last step of its move. */
    public static void yieldTo(WriteBatch batch, String cluster) {
        var state = StandbyState.newBuilder().setMode(Mode.STANDBY).setYielded(true);
        batch.put(Keyspace.META, STATE, state.setPrimary(cluster).build().toByteArray());
    }

    /** Reloads the mode after the state of the engine was replaced. */
    public void reload() {
        applied = read(engine);
        publish();
    }

    /** The state for requests. Any thread; cheap. */
    public StandbyState committed() {
        return committed;
    }

    /** The state for the next command. */
    public StandbyState applied() {
        return applied;
    }

    /** Whether the next command is one of a primary. */
    public boolean isPrimary() {
        return applied.getMode() == Mode.PRIMARY;
    }

    public void put(WriteBatch batch, StandbyState state) {
        batch.put(Keyspace.META, STATE, state.toByteArray());
        applied = state;
    }

    /** The batch has been committed. */
    public void publish() {
        Mode before = committed.getMode();
        committed = applied;
        if (before != applied.getMode()) {
            listeners.forEach(listener -> listener.accept(applied));
        }
    }

    /** Calls the listener after each change of the mode, on the apply thread. It must not block. */
    public void onModeChange(Consumer<StandbyState> listener) {
        listeners.add(listener);
    }

    /** Keeps a part of an import. */
    public static void addPart(WriteBatch batch, long sequence, ByteString data) {
        byte[] key =
                ByteBuffer.allocate(PARTS.length + Long.BYTES).put(PARTS).putLong(sequence).array();
        batch.put(Keyspace.META, key, data.toByteArray());
    }

    /** All parts, in order. */
    public static ByteString parts(View view) {
        Function<Cursor, ByteString> part = row -> UnsafeByteOperations.unsafeWrap(row.value());
        return ByteString.copyFrom(view.list(Keyspace.META, PARTS, PARTS_END, part));
    }

    public static void deleteParts(WriteBatch batch) {
        List<byte[]> keys = batch.list(Keyspace.META, PARTS, PARTS_END, Cursor::key);
        keys.forEach(key -> batch.delete(Keyspace.META, key));
    }
}
