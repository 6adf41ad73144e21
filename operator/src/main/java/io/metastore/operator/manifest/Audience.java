package io.metastore.operator.manifest;

import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.MetaStoreCluster;

/** Whom the network policy admits to the port for clients. The names are reasons of a condition. */
public enum Audience {
    /** Those in {@code clients.from}. */
    Listed,
    /** Everybody, because each client needs a certificate. */
    Certified,
    OwnNamespace,
    /** Everybody, because an operator before 0.8.0 did, and the cluster must keep its clients. */
    Everybody,
    /** The user has turned the policy off. */
    NoPolicy;

    /** Also the memory by which a newer cluster is told from one that has always been open. */
    public static final String CONDITION = "ClientsLimited";

    public static Audience of(MetaStoreCluster cluster) {
        ClusterSpec spec = cluster.getSpec();
        if (spec.hasNetworkPolicy() && spec.clientsOrDefault().from() != null) {
            return Listed;
        }
        if (spec.tls() != null) {
            return Certified;
        }
        if (!spec.hasNetworkPolicy()) {
            return NoPolicy;
        }
        boolean hasAlwaysBeenOpen =
                cluster.wasObserved()
                        && cluster.lastCondition(CONDITION)
                                .map(last -> Everybody.name().equals(last.getReason()))
                                .orElse(true);
        return hasAlwaysBeenOpen ? Everybody : OwnNamespace;
    }
}
