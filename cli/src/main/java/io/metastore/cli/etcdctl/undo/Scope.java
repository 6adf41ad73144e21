package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The keys that a plan is about: all with a prefix, or only those of a namespace below it. */
record Scope(ByteString prefix, @Nullable Namespace namespace) {
    boolean contains(String name) {
        ByteString key = ByteString.copyFromUtf8(name);
        return key.startsWith(prefix)
                && (namespace == null || namespace.key().equals(key) || namespace.contains(key));
    }

    Iterator<KeyValue> keysIn(Past source) {
        return namespace == null ? source.keys(prefix) : namespace.keysIn(source);
    }
}
