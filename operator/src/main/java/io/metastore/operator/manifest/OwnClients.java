package io.metastore.operator.manifest;

import io.metastore.operator.api.ClientScope;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.TlsSpec;
import java.util.List;

/**
 * Keeps clusters apart that share an issuer. The certificates of users carry a DNS name of their
 * cluster, and the members reject clients without it.
 */
public final class OwnClients {
    /** The condition that says whether a cluster rejects the clients of other clusters. */
    public static final String CONDITION = "Separated";

    /** Members cannot check both common names and DNS names. */
    private static final String OTHER_CHECK = "client-cert-allowed-cn";

    private OwnClients() {}

    /** Whether the specification asks for the name to be checked, at once or later. */
    public static boolean areWanted(ClusterSpec spec) {
        return areNamed(spec) && !checksCommonNames(spec);
    }

    /**
     * Whether the members check the name. A new cluster does so from the start, and any other when
     * its status says that its clients are ready for it.
     */
    public static boolean areRequired(MetaStoreCluster cluster) {
        ClusterStatus status = cluster.getStatus();
        return areWanted(cluster.getSpec()) && (!cluster.wasObserved() || isSeparated(status));
    }

    /** The DNS names in the certificate of a user. */
    static List<String> hostsOfUser(MetaStoreCluster cluster) {
        return areNamed(cluster.getSpec()) ? List.of(Names.of(cluster).userHost()) : List.of();
    }

    private static boolean areNamed(ClusterSpec spec) {
        TlsSpec tls = spec.tls();
        return tls != null && tls.issuer() != null && tls.clients() != ClientScope.Issuer;
    }

    private static boolean checksCommonNames(ClusterSpec spec) {
        var env = spec.podOrNone().env();
        return spec.optionsOrEmpty().containsKey(OTHER_CHECK)
                || (env != null
                        && env.stream()
                                .anyMatch(v -> v.getName().endsWith("_CLIENT_CERT_ALLOWED_CN")));
    }

    private static boolean isSeparated(ClusterStatus status) {
        return status.conditions() != null
                && status.conditions().stream()
                        .filter(condition -> CONDITION.equals(condition.getType()))
                        .anyMatch(condition -> "True".equals(condition.getStatus()));
    }
}
