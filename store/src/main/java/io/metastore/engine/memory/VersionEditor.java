package io.metastore.engine.memory;

import io.metastore.engine.Keyspace;
import io.metastore.engine.delta.VersionEncoder;
import io.metastore.engine.delta.VersionEncoder.Encoded;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the {@link Version versions} through one write epoch: it counts those that come and go,
 * and turns the superseded ones into deltas. Versions are shared with earlier states, and a batch
 * may be discarded, so all of that waits until {@link #finish}. Confined to the writer.
 */
final class VersionEditor {
    private record Row(Version version, boolean latest) {}

    private record Superseded(int tenant, Version version, @Nullable Version successor) {}

    private final Slabs slabs;
    private final VersionEncoder encoder;
    private final long epoch;
    private final List<Row> added = new ArrayList<>();
    private final List<Row> removed = new ArrayList<>();
    private final List<Superseded> superseded = new ArrayList<>();
    private Savings savings;

    /** The removal of a tenant also deletes rows of LATEST, but writes no tombstones. */
    private boolean extendsHistory;

    VersionEditor(State base, VersionEncoder encoder, long epoch) {
        this.slabs = base.slabs();
        this.savings = base.savings();
        this.encoder = encoder;
        this.epoch = epoch;
    }

    /** Returns what a leaf holds for a record. */
    Object store(byte[] record) {
        return record.length < VersionEncoder.RECORD_BYTES_MIN
                ? record
                : new Version(record.length, slabs.store(record), slabs.begun());
    }

    /** Returns the form for an encoded version. */
    DeltaValue store(int tenant, Encoded encoded, @Nullable Version base) {
        int savedBytes = VersionEncoder.savedBytes(encoded.key(), encoded.delta());
        Object stored = slabs.storeLasting(encoded.delta().array());
        return new DeltaValue(stored, base, encoded.key(), tenant, savedBytes);
    }

    /** Returns the form for a superseded version, or null if it stays whole. */
    @Nullable DeltaValue encode(int tenant, Version version, @Nullable Version successor) {
        Encoded encoded =
                encoder.encode(
                        Version.view(version), successor == null ? null : Version.view(successor));
        return encoded == null ? null : store(tenant, encoded, successor);
    }

    /** Notes the change of a row. Null stands for no row. */
    void changed(Keyspace keyspace, byte[] key, @Nullable Object before, @Nullable Object after) {
        boolean latest = keyspace.role() == Keyspace.LATEST;
        extendsHistory |= keyspace.role() == Keyspace.HISTORY && after != null;
        if (after instanceof Version version) {
            added.add(new Row(version, latest));
        }
        if (before instanceof Version version) {
            removed.add(new Row(version, latest));
            if (latest && !(after instanceof byte[])) {
                superseded.add(new Superseded(keyspace.tenantOf(key), version, (Version) after));
            }
        }
    }

    /** Returns the savings of the new state. */
    Savings finish() {
        added.forEach(this::add);
        removed.forEach(this::remove);
        if (extendsHistory) {
            superseded.forEach(this::replace);
        }
        slabs.tidy(savings.bytes());
        return savings;
    }

    private void add(Row row) {
        row.version.latestRows += row.latest ? 1 : 0;
        if (row.version.rows++ == 0) {
            retain(row.version.form);
        }
    }

    private void retain(Object form) {
        if (form instanceof DeltaValue delta) {
            savings = savings.plus(delta.tenant(), delta.savedBytes(), epoch);
            slabs.retain(delta.stored());
        } else {
            slabs.retain(form);
        }
    }

    private void remove(Row row) {
        Version version = row.version;
        version.latestRows -= row.latest ? 1 : 0;
        if (--version.rows > 0) {
            return;
        }
        if (version.form instanceof DeltaValue delta) {
            savings = savings.plus(delta.tenant(), -delta.savedBytes(), epoch);
            slabs.release(delta.stored(), version.since);
            int inSlab = delta.stored() instanceof SlabValue value ? value.length : 0;
            slabs.releaseOnHeap(version.length - delta.savedBytes() - inSlab, version.since);
        } else {
            slabs.release(version.form, version.since);
        }
    }

    private void replace(Superseded change) {
        Version version = change.version;
        Object whole = version.form;
        if (version.rows != 1 || version.latestRows != 0 || whole instanceof DeltaValue) {
            return;
        }
        DeltaValue delta = encode(change.tenant, version, change.successor);
        if (delta != null) {
            version.form = delta;
            retain(delta);
            slabs.release(whole, Slabs.UNREACHABLE);
            if (change.successor != null) {
                change.successor.since = Math.min(change.successor.since, version.since);
            }
        }
    }
}
