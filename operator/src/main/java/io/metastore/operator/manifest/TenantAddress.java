package io.metastore.operator.manifest;

import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Where the clients of a tenant connect. In a pool, that is a service of its own, which is in the
 * namespace of the clusters because it selects their pods.
 *
 * @param own whether the service leads to this tenant alone
 */
public record TenantAddress(String namespace, String service, boolean own) {
    private static final int DIGEST_BYTES = 7;

    public static TenantAddress of(MetaStoreTenant tenant, MetaStoreCluster cluster) {
        return cluster.getSpec().pool() == null
                ? new TenantAddress(
                        tenant.clusterNamespace(), Names.of(cluster).clientService(), false)
                : inPool(tenant);
    }

    public static TenantAddress inPool(MetaStoreTenant tenant) {
        return new TenantAddress(tenant.clusterNamespace(), "tenant-" + label(tenant), true);
    }

    /** Unique among all namespaces. With a prefix, it fits into 63 characters. */
    static String label(MetaStoreTenant tenant) {
        return tenant.getMetadata().getName() + "-" + digest(tenant);
    }

    static String digest(MetaStoreTenant tenant) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(tenant.nameInCluster().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Covers the services of all tenants, but not the longer names by which members know each
     * other.
     */
    static String wildcard(String namespace) {
        return new TenantAddress(namespace, "*", true).host();
    }

    public String host() {
        return "%s.%s.svc".formatted(service, namespace);
    }

    public String url() {
        return "https://%s:%d".formatted(host(), Ports.CLIENT);
    }
}
