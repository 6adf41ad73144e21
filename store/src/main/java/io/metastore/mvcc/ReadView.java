package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads of keys, either from a committed state or inside an open transaction. */
public sealed interface ReadView permits ReadTxn, WriteTxn {
    /** The current revision, as in the header of a response. */
    long revision();

    /**
     * The metadata of the newest version of {@code key}, or null if the key does not exist. Does
     * not read the value.
     */
    @Nullable KeyMetadata metadata(ByteString key);

    /**
     * Evaluates a range request with all its options. The caller sets the header. A revision of
     * zero or less means the current one.
     *
     * @param room reserves the memory for the response
     * @throws EtcdException COMPACTED or FUTURE_REVISION if the revision cannot be read, or any
     *     error of {@code room}
     */
    RangeResponse range(RangeRequest request, AnswerRoom room);

    /** Passes the newest version of each key in the range to the visitor until it returns false. */
    void visit(KeyRange range, Predicate<KeyValue> visitor);

    /**
     * Throws unless a range inside a txn may read {@code revision}. Unlike in a plain range, only
     * zero means the current revision: a negative one counts as compacted.
     *
     * @throws EtcdException COMPACTED or FUTURE_REVISION
     */
    void checkRevision(long revision);
}
