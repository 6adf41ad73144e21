package io.metastore.operator.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.api.TenantSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A DataStore of Kamaji. It is in no namespace, so it cannot have its tenant as its owner. */
@Group("kamaji.clastix.io")
@Version("v1alpha1")
@Kind("DataStore")
public final class DataStore extends CustomResource<Map<String, Object>, Map<String, Object>> {
    private static final long serialVersionUID = 1L;

    /** Kamaji puts the name into a label. */
    private static final int NAME_LENGTH_MAX = 63;

    /** The tenant's name in its cluster, or the start of a long one with a digest. */
    public static String nameOf(MetaStoreTenant tenant) {
        String name = tenant.nameInCluster();
        String digest = TenantAddress.digest(tenant);
        return name.length() <= NAME_LENGTH_MAX
                ? name
                : name.substring(0, NAME_LENGTH_MAX - digest.length()) + digest;
    }

    /** The secret of the tenant's root, and the one with the key of its authority. */
    public static List<String> secretsOf(MetaStoreTenant tenant) {
        Names own = Names.of(StandIns.of(tenant, null));
        var given =
                Optional.ofNullable(tenant.getSpec().authority())
                        .map(TenantSpec.Authority::secretName);
        return List.of(own.rootSecret(), given.orElse(own.authoritySecret()));
    }

    /** The control planes that use it. */
    public List<?> users() {
        return getStatus() != null && getStatus().get("usedBy") instanceof List<?> users
                ? users
                : List.of();
    }

    /** The names of the secrets that it refers to. */
    public List<String> secrets() {
        JsonNode spec = new ObjectMapper().valueToTree(getSpec());
        return spec.findValuesAsText("name").stream().distinct().toList();
    }

    /** Kamaji signs certificates with the first authority in ca.crt, and trusts all. */
    public static DataStore of(MetaStoreTenant tenant, TenantAddress address) {
        Names own = Names.of(StandIns.of(tenant, null));
        var store = new DataStore();
        store.setMetadata(
                new ObjectMetaBuilder().withName(nameOf(tenant)).withLabels(own.labels()).build());
        var key = content(own, own.rootSecret(), TlsSecrets.KEY);
        var certificate = content(own, own.rootSecret(), TlsSecrets.CERTIFICATE);
        var trusted = content(own, own.rootSecret(), TlsSecrets.AUTHORITY);
        var signing = content(own, secretsOf(tenant).get(1), TlsSecrets.KEY);
        var authority = Map.of("certificate", trusted, "privateKey", signing);
        var client = Map.of("certificate", certificate, "privateKey", key);
        var tls = Map.of("certificateAuthority", authority, "clientCertificate", client);
        List<String> endpoints = List.of(address.host() + ":" + Ports.CLIENT);
        store.setSpec(Map.of("driver", "etcd", "endpoints", endpoints, "tlsConfig", tls));
        return store;
    }

    private static Map<String, Object> content(Names own, String secret, String entry) {
        return Map.of(
                "secretReference",
                Map.of("name", secret, "namespace", own.namespace(), "keyPath", entry));
    }
}
