package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.query.Query;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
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

    /** Its keys in order. Of other namespaces, only the names of the keys are read. */
    Iterator<KeyValue> keysIn(Past source) {
        Set<ByteString> folders = new HashSet<>();
        source.names(ByteString.copyFromUtf8(prefix))
                .forEachRemaining(
                        key -> {
                            if (contains(key)) {
                                folders.add(folderOf(key));
                            }
                        });
        List<Iterator<KeyValue>> parts = new ArrayList<>();
        parts.add(source.get(key()).stream().iterator());
        for (ByteString folder : folders) {
            parts.add(
                    Iterators.filter(
                            source.keys(folder), found -> folderOf(found.getKey()).equals(folder)));
        }
        return Iterators.mergeSorted(parts, Difference.BY_KEY);
    }

    private static ByteString folderOf(ByteString key) {
        return key.substring(0, key.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1);
    }

    /**
     * An object is at [group/]resource/[namespace/]name. Groups have a dot, apart from "services".
     */
    boolean contains(ByteString key) {
        String[] parts = key.toStringUtf8().substring(prefix.length()).split("/", -1);
        boolean namespaced = parts.length == 4 || (parts.length == 3 && !parts[0].contains("."));
        return namespaced && parts[parts.length - 2].equals(name);
    }
}
