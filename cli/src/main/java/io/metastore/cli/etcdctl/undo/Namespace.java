package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.query.Query;
import java.util.regex.Pattern;

/**
 * The keys of a namespace of Kubernetes. They are known by their names, because the values may be
 * encrypted.
 */
record Namespace(String prefix, String name) {
    /** The key of a namespace itself, with the prefix and the name as its groups. */
    static final Pattern KEY = Pattern.compile("(.*/)namespaces/([a-z0-9-]+)");

    private static final Query MARKED = Query.parse("", "metadata.deletionTimestamp", "");

    /** Whether Kubernetes has begun to delete the object. */
    static boolean isMarked(KeyValue object) {
        return MARKED.apply(object.getValue()).verdict() == Query.Verdict.MATCHES;
    }

    ByteString key() {
        return ByteString.copyFromUtf8(prefix + "namespaces/" + name);
    }

    /**
     * An object is at [group/]resource/[namespace/]name. Groups have a dot, apart from "services".
     */
    boolean has(ByteString key) {
        String[] parts = key.toStringUtf8().substring(prefix.length()).split("/", -1);
        boolean namespaced = parts.length == 4 || (parts.length == 3 && !parts[0].contains("."));
        return namespaced ? parts[parts.length - 2].equals(name) : key.equals(key());
    }
}
