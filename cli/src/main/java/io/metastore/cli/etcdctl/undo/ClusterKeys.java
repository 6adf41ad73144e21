package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import java.util.Iterator;
import java.util.Optional;

/** The keys of a running cluster at a revision. With 0, each call reads the present. */
record ClusterKeys(Invocation call, long revision) implements Past {
    @Override
    public Iterator<KeyValue> keys(ByteString prefix) {
        return new KeyPages(call.client(), KeyRange.prefix(prefix), revision, false);
    }

    @Override
    public Iterator<ByteString> names(ByteString prefix) {
        return Iterators.transform(
                new KeyPages(call.client(), KeyRange.prefix(prefix), revision, true),
                KeyValue::getKey);
    }

    @Override
    public Optional<KeyValue> get(ByteString key) {
        var request = RangeRequest.newBuilder().setKey(key).setRevision(revision);
        return call.kv().range(request.build()).getKvsList().stream().findAny();
    }
}
