package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.mvccpb.KeyValue;

/** Reduces versions to what the client requested. */
final class Projection {
    private Projection() {}

    static boolean needsValues(RangeRequest request) {
        return !request.getKeysOnly() || request.getSortTarget() == SortTarget.VALUE;
    }

    /**
     * Removes the value if neither the response nor its sort order needs it. The result then no
     * longer refers to the row it was read from, so that the row can be collected.
     */
    static KeyValue early(RangeRequest request, KeyValue version) {
        if (needsValues(request)) {
            return version;
        }
        ByteString key = ByteString.copyFrom(version.getKey().asReadOnlyByteBuffer());
        return version.toBuilder().setKey(key).setValue(ByteString.EMPTY).build();
    }

    /**
     * Returns the version as it appears in the response. A keys-only response lacks nothing but the
     * values. etcd 3.7 also leaves out the leases, by which clients recognize a held lock.
     */
    static KeyValue apply(RangeRequest request, KeyValue version) {
        return request.getKeysOnly() ? version.toBuilder().clearValue().build() : version;
    }
}
