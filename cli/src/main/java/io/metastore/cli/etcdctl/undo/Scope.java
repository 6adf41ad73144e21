package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Iterator;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a plan is about: all with a prefix, those of a namespace below it, or only some
 * named ones.
 */
record Scope(
        ByteString prefix,
        @Nullable Namespace namespace,
        @Nullable NavigableSet<ByteString> named) {
    Scope(ByteString prefix, @Nullable Namespace namespace) {
        this(prefix, namespace, null);
    }

    boolean contains(String name) {
        ByteString key = ByteString.copyFromUtf8(name);
        return key.startsWith(prefix)
                && (named == null || named.contains(key))
                && (namespace == null || namespace.key().equals(key) || namespace.contains(key));
    }

    Iterator<KeyValue> keysIn(Past source) {
        if (named != null) {
            return named.stream().flatMap(key -> source.get(key).stream()).iterator();
        }
        return namespace == null ? source.keys(prefix) : namespace.keysIn(source);
    }
}
