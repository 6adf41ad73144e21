package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.IndexWalk;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import org.jspecify.annotations.Nullable;

/** Walks over the keys of a past revision. Reads a version only if the caller asks for it. */
final class PastWalk implements KeyWalk {
    private final View view;
    private final IndexWalk walk;

    PastWalk(View view, KeyRange range, long revision, long rowsMax) {
        this.view = view;
        this.walk = new IndexWalk(view, range, revision, rowsMax);
    }

    @Override
    public boolean next() {
        return walk.next();
    }

    @Override
    public ByteString key() {
        return walk.key();
    }

    @Override
    public long modRevision() {
        return walk.main();
    }

    @Override
    public KeyValue version() {
        return Records.at(view, walk.main(), walk.sub(), ChangeKind.PUT);
    }

    @Override
    public void seek(KeyRange range) {
        walk.seek(range);
    }

    @Override
    public @Nullable ByteString stoppedAt() {
        return walk.isStopped() ? walk.key() : null;
    }

    @Override
    public void close() {
        walk.close();
    }
}
