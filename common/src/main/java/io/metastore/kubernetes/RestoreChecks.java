package io.metastore.kubernetes;

import io.metastore.kubernetes.Conflict.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes that would harm Kubernetes when keys get their earlier values. Such a write
 * bypasses the API server, which would not, for example, give one address to two services.
 * Resources are known by their keys, because values may be encrypted. Used for one plan, by one
 * thread.
 */
public final class RestoreChecks {
    public static final Conflict RECREATED =
            new Conflict(Kind.RECREATED, "it was created again since then");
    public static final Conflict ORPHAN = new Conflict(Kind.OWNER, "its owner is left out");

    private static final Pattern VOLUME =
            Pattern.compile(".*/(persistentvolumeclaims/[^/]+|persistentvolumes)/[^/]+");

    private final StoredObjects past;
    private final StoredObjects present;
    private final Set<Kind> overridden;
    private final ServiceAddresses addresses;
    private final EncryptionKeys encryption;

    /** By folder, whether its namespace was created again. */
    private final Map<String, Boolean> inNewNamespace = new HashMap<>();

    /** By folder, the UIDs of the owners of the present claims in its namespace. */
    private final Map<String, Set<String>> claimOwners = new HashMap<>();

    /** The UIDs of the objects that stay deleted because of a conflict. */
    private final Set<String> absent = new HashSet<>();

    public RestoreChecks(StoredObjects past, StoredObjects present, Set<Kind> overridden) {
        this.past = past;
        this.present = present;
        this.overridden = overridden;
        this.addresses = new ServiceAddresses(present);
        this.encryption = new EncryptionKeys(present);
    }

    /**
     * The first conflict of a change that is not overridden.
     *
     * @param then what the key would get; null if that is no object, or if the key would be deleted
     * @param now the object that it has, or null
     */
    public Optional<Conflict> check(
            String key, @Nullable StoredObject then, @Nullable StoredObject now) {
        Optional<Conflict> conflict =
                now == null ? Optional.empty() : ofLiving(key, then, now).filter(this::counts);
        if (now != null && (then == null || !then.isSameAs(now))) {
            conflict = conflict.or(() -> ofOwnedClaim(key, now).filter(this::counts));
        }
        if (then == null) {
            return conflict;
        }
        String resource = parent(parent(key));
        conflict =
                conflict.or(() -> encryption.check(resource, then, now).filter(this::counts))
                        .or(() -> addresses.check(resource, then, now).filter(this::counts));
        if (conflict.isPresent() && (now == null || !then.isSameAs(now))) {
            absent.add(then.uid);
        }
        return conflict;
    }

    /**
     * The changes whose objects Kubernetes would delete again, because their owners are left out.
     * Call it after all checks.
     *
     * @param changes those without a conflict
     */
    public <T> Set<T> orphans(List<T> changes, Function<T, @Nullable StoredObject> objectOf) {
        Set<T> orphans = new LinkedHashSet<>();
        boolean more = counts(ORPHAN);
        while (more) {
            more = false;
            for (T change : changes) {
                StoredObject object = objectOf.apply(change);
                if (object != null
                        && !object.owners.isEmpty()
                        && absent.containsAll(object.owners)) {
                    orphans.add(change);
                    more |= absent.add(object.uid);
                }
            }
        }
        return orphans;
    }

    private boolean counts(Conflict conflict) {
        return !overridden.contains(conflict.kind());
    }

    private Optional<Conflict> ofLiving(String key, @Nullable StoredObject then, StoredObject now) {
        if (VOLUME.matcher(key).matches()) {
            return harmToVolume(then, now).map(reason -> new Conflict(Kind.VOLUME, reason));
        }
        if (then != null) {
            return then.isSameAs(now) ? Optional.empty() : Optional.of(RECREATED);
        }
        return inNewNamespace.computeIfAbsent(parent(key), this::isInNewNamespace)
                ? Optional.of(
                        new Conflict(
                                Kind.RECREATED, "it belongs to a namespace that was created again"))
                : Optional.empty();
    }

    /** Kubernetes deletes a claim when its owner is gone. */
    private Optional<Conflict> ofOwnedClaim(String key, StoredObject ending) {
        return claimOwners.computeIfAbsent(parent(key), this::readClaimOwners).contains(ending.uid)
                ? Optional.of(new Conflict(Kind.VOLUME, "a living claim would lose its owner"))
                : Optional.empty();
    }

    private Set<String> readClaimOwners(String folder) {
        String resource = parent(folder);
        String namespace = folder.substring(resource.length());
        Set<String> owners = new HashSet<>();
        for (String prefix : List.of(parent(resource), parent(parent(resource)))) {
            present.visit(
                    prefix + "persistentvolumeclaims/" + namespace,
                    (key, claim) -> {
                        owners.addAll(claim.owners);
                        return true;
                    });
        }
        return owners;
    }

    private static Optional<String> harmToVolume(@Nullable StoredObject then, StoredObject now) {
        if (then == null) {
            return Optional.of("a living claim or volume would be deleted");
        }
        if (!then.isSameAs(now)) {
            return Optional.of("another claim or volume has this name now");
        }
        if (!then.isReadable() || !now.isReadable()) {
            return Optional.of("it cannot be read, and may have another claim or policy now");
        }
        if (!now.claim.isEmpty() && !now.claim.equals(then.claim)) {
            return Optional.of("the volume has another claim now");
        }
        if (!now.owners.containsAll(then.owners)) {
            return Optional.of("it would depend on an earlier owner or claim, which may be gone");
        }
        return now.retained && !then.retained
                ? Optional.of("the volume would lose the policy Retain")
                : Optional.empty();
    }

    /**
     * The folder is prefix/[group/]resource/namespace/, and the length of the prefix is unknown.
     */
    private boolean isInNewNamespace(String folder) {
        String resource = parent(folder);
        String name = folder.substring(resource.length()).replace("/", "");
        for (String prefix : List.of(parent(resource), parent(parent(resource)))) {
            String key = prefix + "namespaces/" + name;
            StoredObject now = present.get(key);
            if (now != null) {
                StoredObject then = past.get(key);
                return then != null && !then.isSameAs(now);
            }
        }
        return false;
    }

    /** The folder that contains a key or a folder, with its last slash. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }
}
