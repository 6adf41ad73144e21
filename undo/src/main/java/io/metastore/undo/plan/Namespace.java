package io.metastore.undo.plan;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import io.metastore.undo.store.Difference;
import io.metastore.undo.store.Past;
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
public record Namespace(String prefix, String name) implements Scope {
    /** The key of a namespace itself, with the prefix and the name as its groups. */
    public static final Pattern KEY = Pattern.compile("(.*/)namespaces/([a-z0-9-]+)");

    public ByteString key() {
        return ByteString.copyFromUtf8(prefix + "namespaces/" + name);
    }

    /** Of other namespaces, only the names of the keys are read. */
    @Override
    public Iterator<KeyValue> keysIn(Past source, boolean withValues) {
        Set<ByteString> folders = new HashSet<>();
        source.keys(Range.ofPrefix(ByteString.copyFromUtf8(prefix)), false)
                .forEachRemaining(
                        found -> {
                            if (isInside(found.getKey())) {
                                folders.add(folderOf(found.getKey()));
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

    @Override
    public boolean contains(ByteString key) {
        return key.equals(key())
                || (key.startsWith(ByteString.copyFromUtf8(prefix)) && isInside(key));
    }

    private static ByteString folderOf(ByteString key) {
        return key.substring(0, key.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1);
    }

    /**
     * An object is at [group/]resource/[namespace/]name. Groups have a dot, apart from "services".
     */
    private boolean isInside(ByteString key) {
        String[] parts = key.toStringUtf8().substring(prefix.length()).split("/", -1);
        boolean namespaced = parts.length == 4 || (parts.length == 3 && !parts[0].contains("."));
        return namespaced && parts[parts.length - 2].equals(name);
    }
}
