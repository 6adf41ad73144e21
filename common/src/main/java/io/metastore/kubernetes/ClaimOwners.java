package io.metastore.kubernetes;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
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
    private final Function<String, ApiGroup> groups;

    /** The key of a claim or an owner whose value does not tell its owners. */
    private @Nullable String unreadableKey;

    private boolean complete;

    /**
     * Reads the claims, and follows their owners.
     *
     * @param namespace empty for all of them
     * @param groups returns the API group in a folder
     */
    ClaimOwners(
            StoredObjects present,
            String prefix,
            String namespace,
            Function<String, ApiGroup> groups) {
        this.present = present;
        this.prefix = prefix;
        this.groups = groups;
        Queue<Owner> unread = new ArrayDeque<>();
        String claims = prefix + "persistentvolumeclaims/";
        complete =
                present.visit(
                        namespace.isEmpty() ? claims : claims + namespace + "/",
                        (key, claim) -> {
                            if (!claim.isReadable()) {
                                unreadableKey = key;
                            }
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
        if (unreadableKey != null) {
            return conflict(
                    "it may own a claim: %s is encrypted or cannot be decoded"
                            .formatted(unreadableKey));
        }
        return complete
                ? Optional.empty()
                : Optional.of(
                        new Conflict(
                                Conflict.Kind.VOLUME,
                                "not all claims and their owners can be read, so it may own one",
                                /* unchecked= */ true));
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
                if (found != null && !found.isReadable()) {
                    unreadableKey = key;
                }
                denied |= !present.mayRead(key);
            }
        }
        complete &= !denied;
        return mayBeCustom ? findInGroup(owner) : null;
    }

    private @Nullable StoredObject findInGroup(OwnerReference owner) {
        ApiGroup group = groups.apply(prefix + owner.group() + "/");
        complete &= group.complete();
        StoredObject found = group.byUid().get(owner.uid());
        if (found == null && unreadableKey == null) {
            unreadableKey = group.unreadableKeys().get(owner.name());
        }
        return found;
    }

    private static Optional<Conflict> conflict(String reason) {
        return Optional.of(new Conflict(Conflict.Kind.VOLUME, reason));
    }
}
