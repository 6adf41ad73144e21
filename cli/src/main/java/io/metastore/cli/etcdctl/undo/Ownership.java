package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.kubernetes.KubernetesValues;
import io.metastore.undo.kubectl.ObjectKind;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.objects.StoredObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Who owned what around an object: in its namespace, or for a cluster-scoped object everywhere. It
 * keeps no values.
 */
final class Ownership {
    private record Relative(ByteString key, String uid) {}

    private final Map<String, List<Relative>> dependentsByUid = new HashMap<>();
    private final List<Relative> roots = new ArrayList<>();
    private final List<ByteString> unreadable = new ArrayList<>();

    Ownership(ObjectName object, Past past) {
        Namespace namespace =
                object.kind().namespaced()
                        ? new Namespace(object.prefix(), object.namespace())
                        : null;
        new Scope(ByteString.copyFromUtf8(object.prefix()), namespace)
                .keysIn(past)
                .forEachRemaining(version -> add(object, version));
    }

    private void add(ObjectName object, KeyValue version) {
        ByteString key = version.getKey();
        StoredObject stored = KubernetesObjects.of(version);
        var relative = new Relative(key, stored == null ? "" : stored.uid());
        if (key.equals(object.key()) || defines(object, key)) {
            roots.add(relative);
        }
        if (KubernetesValues.isEncrypted(version.getValue())) {
            unreadable.add(key);
        } else if (stored != null && !stored.isBeingDeleted()) {
            stored.owners()
                    .forEach(
                            owner ->
                                    dependentsByUid
                                            .computeIfAbsent(owner, uid -> new ArrayList<>())
                                            .add(relative));
        }
    }

    /**
     * Kubernetes deletes custom resources with their definition, although they do not name it as an
     * owner.
     */
    private static boolean defines(ObjectName definition, ByteString key) {
        return definition.kind().folder().equals(ObjectKind.DEFINITIONS)
                && ObjectName.ofKey(definition.prefix(), key)
                        .filter(other -> other.kind().name().equals(definition.name()))
                        .isPresent();
    }

    /** The keys of the object and of all that it owned, directly or not. */
    NavigableSet<ByteString> family() {
        NavigableSet<ByteString> keys =
                new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        for (Deque<Relative> next = new ArrayDeque<>(roots); !next.isEmpty(); ) {
            Relative relative = next.remove();
            if (keys.add(relative.key)) {
                next.addAll(dependentsByUid.getOrDefault(relative.uid, List.of()));
            }
        }
        return keys;
    }

    /** The keys of the encrypted objects, whose owners are not known. */
    List<ByteString> unreadable() {
        return unreadable;
    }
}
