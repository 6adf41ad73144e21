package io.metastore.operator.manifest;

import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.UserSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * A certificate that a cluster needs.
 *
 * @param secret the secret that contains it
 * @param commonName the user that it identifies, or the cluster
 * @param hosts the names of the members; empty for users, so that they cannot be members
 */
public record CertificateProfile(String secret, String commonName, List<String> hosts) {
    public CertificateProfile {
        hosts = List.copyOf(hosts);
    }

    public boolean isForMembers() {
        return !hosts.isEmpty();
    }

    /** One for all members, one for root, and one for each user. */
    public static List<CertificateProfile> of(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        List<CertificateProfile> all = new ArrayList<>();
        all.add(new CertificateProfile(names.memberSecret(), names.cluster(), hosts(cluster)));
        all.add(new CertificateProfile(names.rootSecret(), "root", List.of()));
        AuthSpec auth = cluster.getSpec().auth();
        for (UserSpec user : auth == null ? List.<UserSpec>of() : auth.usersOrEmpty()) {
            String name = String.valueOf(user.name());
            all.add(new CertificateProfile(names.userSecret(name), name, List.of()));
        }
        return all;
    }

    private static List<String> hosts(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        List<String> hosts = new ArrayList<>(List.of(names.host("*"), names.fullHost("*")));
        hosts.addAll(names.clientHosts());
        // For kubectl port-forward.
        hosts.add("localhost");
        if (cluster.getSpec().pool() != null) {
            hosts.add(TenantAddress.wildcard(names.namespace()));
        }
        return hosts;
    }
}
