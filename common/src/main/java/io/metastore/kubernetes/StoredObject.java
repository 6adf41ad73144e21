package io.metastore.kubernetes;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts about an object of Kubernetes that decide whether it can be put back. Immutable. */
public final class StoredObject {
    private static final FieldTree FIELDS =
            FieldTree.of(
                    List.of(
                            List.of("apiVersion"),
                            List.of("metadata", "uid"),
                            List.of("metadata", "deletionTimestamp"),
                            List.of("metadata", "ownerReferences"),
                            List.of("spec", "clusterIP"),
                            List.of("spec", "clusterIPs"),
                            List.of("spec", "ports", "nodePort"),
                            List.of("spec", "healthCheckNodePort"),
                            List.of("spec", "claimRef", "uid"),
                            List.of("spec", "persistentVolumeReclaimPolicy")));

    /** An encrypted value begins with its provider, that one's version, and the name of the key. */
    private static final Pattern ENCRYPTION = Pattern.compile("k8s:enc:([^:]*:[^:]*:[^:]*):");

    private static final int ENCRYPTION_BYTES_MAX = 512;
    private static final String NODE_PORT = "node port ";

    private final long createRevision;
    private final boolean beingDeleted;

    /** Empty if the value is encrypted or of an unknown kind. */
    final String uid;

    /** As in {@code aescbc:v1:key1}; empty if the value is not encrypted. */
    final String encryptionKey;

    final List<OwnerReference> ownerReferences;

    /**
     * The UIDs of its owners. A volume's claim counts as one, because it is released without it.
     */
    final List<String> owners;

    /** Of a service, as in {@code address 10.96.0.7} and {@code node port 30080}. */
    final List<String> addresses;

    /** Of a volume: the UID of its claim, or empty. */
    final String claim;

    /** Of a volume: whether its data is kept when its claim is deleted. */
    final boolean retained;

    private StoredObject(JsonNode json, String encryptionKey, long createRevision) {
        this.createRevision = createRevision;
        this.encryptionKey = encryptionKey;
        JsonNode metadata = json.path("metadata");
        uid = metadata.path("uid").asText("");
        beingDeleted = metadata.hasNonNull("deletionTimestamp");
        // The same fields of a custom resource mean something else.
        JsonNode spec =
                json.path("apiVersion").asText().equals("v1")
                        ? json.path("spec")
                        : MissingNode.getInstance();
        claim = spec.at("/claimRef/uid").asText("");
        retained = spec.path("persistentVolumeReclaimPolicy").asText().equals("Retain");
        ownerReferences =
                metadata.path("ownerReferences").valueStream().map(OwnerReference::of).toList();
        owners =
                Stream.concat(ownerReferences.stream().map(OwnerReference::uid), Stream.of(claim))
                        .filter(owner -> !owner.isEmpty())
                        .toList();
        addresses = addresses(spec);
    }

    /**
     * Returns null if the value is no object of Kubernetes.
     *
     * @param createRevision 0 if it is unknown, as in an export
     */
    public static @Nullable StoredObject of(ByteString value, long createRevision) {
        if (KubernetesValues.isEncrypted(value)) {
            ByteString head = value.substring(0, Math.min(value.size(), ENCRYPTION_BYTES_MAX));
            Matcher name = ENCRYPTION.matcher(head.toStringUtf8());
            return new StoredObject(
                    MissingNode.getInstance(),
                    name.lookingAt() ? name.group(1) : "without a name",
                    createRevision);
        }
        if (KubernetesValues.isProtobuf(value)) {
            DecodedObject object = KubernetesValues.decodePart(value, FIELDS);
            return new StoredObject(
                    object == null ? MissingNode.getInstance() : object.json(), "", createRevision);
        }
        try {
            JsonNode json =
                    JsonPart.parse(
                            Objects.requireNonNullElse(CborObjects.toJson(value), value), FIELDS);
            return json != null && json.has("apiVersion") && json.at("/metadata/uid").isTextual()
                    ? new StoredObject(json, "", createRevision)
                    : null;
        } catch (StreamConstraintsException tooLarge) {
            return null;
        }
    }

    /** Whether its UID, owners and addresses are known. */
    public boolean isReadable() {
        return !uid.isEmpty();
    }

    public String uid() {
        return uid;
    }

    public List<String> owners() {
        return owners;
    }

    public boolean isBeingDeleted() {
        return beingDeleted;
    }

    public boolean hasNodePort() {
        return addresses.stream().anyMatch(address -> address.startsWith(NODE_PORT));
    }

    /**
     * Whether this object has been deleted, replaced or marked for deletion, given what its key has
     * now.
     */
    public boolean isLost(@Nullable StoredObject now) {
        return now == null
                || (now.beingDeleted && !beingDeleted)
                || (isReadable() && now.isReadable() && !uid.equals(now.uid));
    }

    /** Whether {@link #isSameAs} has UIDs or create revisions to compare. */
    boolean isComparableTo(StoredObject other) {
        return (isReadable() && other.isReadable()) || createRevision != 0;
    }

    /** Without UIDs, a key that was deleted and created again counts as another object. */
    boolean isSameAs(StoredObject other) {
        return (isReadable() && other.isReadable())
                ? uid.equals(other.uid)
                : createRevision == other.createRevision;
    }

    private static List<String> addresses(JsonNode spec) {
        Stream<String> ips =
                Stream.concat(
                                Stream.of(spec.path("clusterIP")),
                                spec.path("clusterIPs").valueStream())
                        .map(ip -> ip.asText(""))
                        .filter(ip -> !ip.isEmpty() && !ip.equals("None"))
                        .map(ip -> "address " + ip);
        Stream<String> ports =
                Stream.concat(
                                spec.path("ports").findValues("nodePort").stream(),
                                Stream.of(spec.path("healthCheckNodePort")))
                        .filter(port -> port.asInt() != 0)
                        .map(port -> NODE_PORT + port.asInt());
        return Stream.concat(ips, ports).distinct().toList();
    }
}
