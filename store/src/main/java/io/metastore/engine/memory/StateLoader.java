package io.metastore.engine.memory;

import com.google.protobuf.ByteString;
import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.Keyspace;
import io.metastore.engine.RowOrder;
import io.metastore.engine.SnapshotFile;
import io.metastore.engine.SnapshotSource;
import io.metastore.engine.delta.Delta;
import io.metastore.engine.delta.RecordHead;
import io.metastore.engine.delta.VersionEncoder;
import io.metastore.engine.delta.VersionEncoder.Encoded;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds a state from the rows of a snapshot. It takes over the deltas of a snapshot that has them.
 * Otherwise it encodes each version when the next one of its key arrives, so it never holds more
 * than one additional version of a key.
 */
final class StateLoader {
    private record TenantKey(int tenant, ByteString key) {}

    private final StateEditor editor;
    private final VersionEditor versions;
    private final Slabs slabs;
    private final SnapshotSource source;
    private final RowOrder order;
    private final SharedValues latestValues = new SharedValues();

    /**
     * The versions that wait for their successors. They stay on the heap, which frees them sooner.
     */
    private final Map<TenantKey, Version> waiting = new LinkedHashMap<>();

    /** The value of the last row, which is the base of a delta in the next one. */
    private @Nullable Object previous;

    StateLoader(State empty, VersionEncoder encoder, long epoch, SnapshotSource source) {
        this.editor = new StateEditor(empty, encoder, epoch);
        this.versions = editor.versions();
        this.slabs = empty.slabs();
        this.source = source;
        this.order = new RowOrder(source);
    }

    State load() {
        if (source instanceof SnapshotFile file && file.isEncoded()) {
            file.forEachStored(this::storedRow);
        } else {
            source.forEach(this::wholeRow);
            waiting.values().forEach(this::keepWhole);
        }
        editor.applied(source.appliedIndex(), source.appliedTerm());
        return editor.finish();
    }

    private void storedRow(Keyspace keyspace, byte[] key, Form form, ByteBuffer bytes) {
        order.next(keyspace, key);
        int tenant = keyspace.tenantOf(key);
        Object stored =
                switch (form) {
                    case WHOLE -> whole(keyspace, tenant, bytes.array());
                    case COMPRESSED -> compressed(tenant, bytes);
                    case DELTA -> againstPrevious(tenant, bytes);
                };
        editor.putStored(keyspace, key, stored);
        previous = stored;
    }

    private Object whole(Keyspace keyspace, int tenant, byte[] value) {
        Object shared =
                keyspace.role() == Keyspace.HISTORY ? latestValues.take(tenant, value) : null;
        Object stored = shared != null ? shared : editor.store(keyspace, value);
        if (keyspace.role() == Keyspace.LATEST) {
            latestValues.add(tenant, stored);
        }
        return stored;
    }

    /** It is still the latest version if its key was deleted while the snapshot was written. */
    private Object compressed(int tenant, ByteBuffer delta) {
        byte[] record = Delta.decode(delta, null);
        Object shared = latestValues.take(tenant, record);
        ByteString userKey = RecordHead.of(ByteBuffer.wrap(record)).key();
        return shared != null ? shared : encoded(tenant, new Encoded(userKey, delta), null);
    }

    private Version againstPrevious(int tenant, ByteBuffer delta) {
        if (!(previous instanceof Version base)) {
            throw new CorruptSnapshotException("the base of a delta is too small");
        }
        DeltaValue newer = Version.delta(base);
        ByteString userKey =
                newer != null ? newer.userKey() : RecordHead.of(Version.view(base)).key();
        return encoded(tenant, new Encoded(userKey, delta), base);
    }

    private Version encoded(int tenant, Encoded encoded, @Nullable Version base) {
        return new Version(
                Delta.valueBytes(encoded.delta()), versions.store(tenant, encoded, base), 0);
    }

    private void wholeRow(Keyspace keyspace, byte[] key, byte[] value) {
        order.next(keyspace, key);
        int tenant = keyspace.tenantOf(key);
        boolean history = keyspace.role() == Keyspace.HISTORY;
        editor.putStored(
                keyspace, key, history ? change(tenant, value) : whole(keyspace, tenant, value));
    }

    /** Returns what a leaf holds for the next record of the history. */
    private Object change(int tenant, byte[] record) {
        RecordHead head = RecordHead.of(ByteBuffer.wrap(record));
        var key = new TenantKey(tenant, head.key());
        boolean tombstone = head.version() == 0;
        Version superseded = waiting.remove(key);
        Object stored = latestValues.take(tenant, record);
        if (stored == null && !tombstone && record.length >= VersionEncoder.RECORD_BYTES_MIN) {
            var version = new Version(record.length, record, 0);
            waiting.put(key, version);
            stored = version;
        }
        if (superseded != null) {
            Version successor = !tombstone && stored instanceof Version version ? version : null;
            DeltaValue delta =
                    tombstone || successor != null
                            ? versions.encode(tenant, superseded, successor)
                            : null;
            if (delta == null) {
                keepWhole(superseded);
            } else {
                superseded.form = delta;
            }
        }
        return Objects.requireNonNullElseGet(stored, () -> versions.store(record));
    }

    private void keepWhole(Version version) {
        version.form = slabs.storeLasting(Version.bytes(version));
    }
}
