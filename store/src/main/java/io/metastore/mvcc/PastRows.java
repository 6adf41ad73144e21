package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.BackwardIndexWalk;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.IndexWalk;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.LiveKeys;
import io.metastore.mvcc.row.Records;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the keys of a past revision, which is also the version of its current key.
 *
 * <p>HISTORY has each version, but only with a lookup for each key, and only together with its
 * value. Most keys have not changed since the revision, so they come from LATEST, which is walked
 * alongside. Used by one thread.
 */
final class PastRows implements StoredVersion, AutoCloseable {
    private final View view;
    private final KeyRange range;
    private final Direction direction;
    private final boolean values;
    private final LiveKeys keys;
    private @Nullable LatestRows latest;
    private boolean latestIsOnKey;

    /**
     * @param values whether the versions have their values
     */
    PastRows(PastVersions versions, KeyRange range, Direction direction, boolean values) {
        this.view = versions.view();
        this.range = range;
        this.direction = direction;
        this.values = values;
        keys =
                direction == Direction.FORWARD || range.isSingle()
                        ? new IndexWalk(view, range, versions.revision())
                        : new BackwardIndexWalk(view, range, versions.revision());
    }

    boolean next() {
        latestIsOnKey = false;
        return keys.next();
    }

    @Override
    public KeyValue read() {
        // For a single version, a lookup is cheaper than a second cursor.
        if (keys.isUnchanged() && !(values && range.isSingle())) {
            return latest().read();
        }
        KeyValue version = Records.at(view, keys.main(), keys.sub(), ChangeKind.PUT);
        return values ? version : Projection.withoutValue(version);
    }

    @Override
    public KeyValue peek() {
        return keys.isUnchanged() ? latest().peek() : read();
    }

    @Override
    public int bytes() {
        return keys.isUnchanged() ? latest().bytes() : read().getSerializedSize();
    }

    private LatestRows latest() {
        if (latest == null) {
            latest = new LatestRows(view, range, direction, values);
        }
        if (!latestIsOnKey) {
            latest.moveTo(keys.key().toByteArray());
            latestIsOnKey = true;
        }
        return latest;
    }

    @Override
    public void close() {
        keys.close();
        if (latest != null) {
            latest.close();
        }
    }
}
