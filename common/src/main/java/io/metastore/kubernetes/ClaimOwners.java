package io.metastore.kubernetes;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects that living claims depend on. If a database owns a stateful set that owns a claim,
 * Kubernetes deletes the claim when either of them is gone. One thread.
 */
final class ClaimOwners {
    /** An owner, with the namespace of the claim that has led to it. */
    private record Owner(OwnerReference reference, String namespace) {}

    private final StoredObjects present;
    private final String prefix;
    private final Set<String> uids = new HashSet<>();

    /** By the name of a group, its objects by their UIDs. */
    private final Map<String, Map<String, StoredObject>> groups = new HashMap<>();

    private boolean complete;

    /**
     * Reads the claims, and follows their owners.
     *
     * @param namespace empty for all of them
     */
    ClaimOwners(StoredObjects present, String prefix, String namespace) {
        this.present = present;
        this.prefix = prefix;
        Queue<Owner> unread = new ArrayDeque<>();
        String claims = prefix + "persistentvolumeclaims/";
        complete =
                present.visit(
                        namespace.isEmpty() ? claims : claims + namespace + "/",
                        (key, claim) -> {
                            addOwners(
                                    claim,
                                    key.substring(claims.length()).split("/", -1)[0],
                                    unread);
                            return true;
                        });
        while (!unread.isEmpty()) {
            Owner owner = unread.remove();
            StoredObject object = find(owner.reference, owner.namespace);
            if (object != null) {
                addOwners(object, owner.namespace, unread);
            }
        }
    }

    /** The conflict of a change that may end the life of an object. */
    Optional<Conflict> check(StoredObject ending) {
        if (uids.contains(ending.uid)) {
            return conflict("a living claim would lose its owner");
        }
        return complete
                ? Optional.empty()
                : conflict("not all claims and their owners can be read, so it may own one");
    }

    private void addOwners(StoredObject owned, String namespace, Queue<Owner> unread) {
        for (OwnerReference reference : owned.ownerReferences) {
            if (uids.add(reference.uid())) {
                unread.add(new Owner(reference, namespace));
            }
        }
    }

    /** A reference does not say whether the key has the group or the namespace. */
    private @Nullable StoredObject find(OwnerReference owner, String namespace) {
        boolean mayBeCustom = owner.group().contains(".");
        boolean denied = false;
        for (String group : mayBeCustom ? List.of(owner.group() + "/", "") : List.of("")) {
            for (String folder : List.of(namespace + "/", "")) {
                String key = prefix + group + owner.usualResource() + "/" + folder + owner.name();
                StoredObject found = present.get(key);
                if (found != null && found.uid.equals(owner.uid())) {
                    return found;
                }
                denied |= !present.mayRead(key);
            }
        }
        complete &= !denied;
        return mayBeCustom
                ? groups.computeIfAbsent(owner.group(), this::readGroup).get(owner.uid())
                : null;
    }

    private Map<String, StoredObject> readGroup(String group) {
        Map<String, StoredObject> byUid = new HashMap<>();
        complete &=
                present.visit(
                        prefix + group + "/",
                        (key, object) -> {
                            byUid.put(object.uid, object);
                            return true;
                        });
        return byUid;
    }

    private static Optional<Conflict> conflict(String reason) {
        return Optional.of(new Conflict(Conflict.Kind.VOLUME, reason));
    }
}
