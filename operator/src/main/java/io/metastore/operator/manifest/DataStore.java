package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;

/** A DataStore of Kamaji. It is in no namespace, so it cannot have its tenant as its owner. */
@Group("kamaji.clastix.io")
@Version("v1alpha1")
@Kind("DataStore")
public final class DataStore extends CustomResource<Map<String, Object>, Map<String, Object>> {
    private static final long serialVersionUID = 1L;

    /**
     * Kamaji signs certificates with the first authority in ca.crt, and trusts all.
     *
     * @param own the names of the tenant's stand-in
     * @param authoritySecret has the key of the tenant's authority
     */
    public static DataStore of(
            String name, Names own, String authoritySecret, TenantAddress address) {
        var store = new DataStore();
        store.setMetadata(new ObjectMetaBuilder().withName(name).withLabels(own.labels()).build());
        var key = content(own, own.rootSecret(), TlsSecrets.KEY);
        var certificate = content(own, own.rootSecret(), TlsSecrets.CERTIFICATE);
        var trusted = content(own, own.rootSecret(), TlsSecrets.AUTHORITY);
        var signing = content(own, authoritySecret, TlsSecrets.KEY);
        store.setSpec(
                Map.of(
                        "driver",
                        "etcd",
                        "endpoints",
                        List.of(address.host() + ":" + Ports.CLIENT),
                        "tlsConfig",
                        Map.of(
                                "certificateAuthority",
                                        Map.of("certificate", trusted, "privateKey", signing),
                                "clientCertificate",
                                        Map.of("certificate", certificate, "privateKey", key))));
        return store;
    }

    private static Map<String, Object> content(Names own, String secret, String entry) {
        return Map.of(
                "secretReference",
                Map.of("name", secret, "namespace", own.namespace(), "keyPath", entry));
    }
}
