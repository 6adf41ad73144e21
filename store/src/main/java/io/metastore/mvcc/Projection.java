package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.KeyMetadata;

/** Reduces versions to what the client requested. */
final class Projection {
    private Projection() {}

    /**
     * A version as a keys-only response has it: it lacks nothing but the value. etcd 3.7 also
     * leaves out the lease, by which clients recognize a held lock. The result no longer refers to
     * the row that it was read from, so that the row can be collected.
     */
    static KeyValue withoutValue(KeyValue version) {
        return KeyMetadata.of(version)
                .withKey(ByteString.copyFrom(version.getKey().asReadOnlyByteBuffer()));
    }
}
