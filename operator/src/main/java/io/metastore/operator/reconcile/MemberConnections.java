package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.member.ClusterTls;
import io.metastore.operator.member.MemberAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Says how the operator connects to members: with TLS as the user root, or without TLS. */
@ApplicationScoped
public class MemberConnections {
    private record Used(String version, ClusterTls tls) {}

    private final KubernetesClient client;

    /** What was made from the secret of each cluster, by the UID of the cluster. */
    private final Map<String, Used> used = new ConcurrentHashMap<>();

    public MemberConnections(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Adds what is needed to connect.
     *
     * @param targets host and port of each member, by ordinal
     * @return empty while the certificate does not exist
     */
    public Map<Integer, MemberAddress> to(MetaStoreCluster cluster, Map<Integer, String> targets) {
        Names names = Names.of(cluster);
        Map<Integer, MemberAddress> addresses = new TreeMap<>();
        if (!names.tls()) {
            targets.forEach((o, target) -> addresses.put(o, new MemberAddress(target, null)));
            return addresses;
        }
        Secret secret =
                client.secrets().inNamespace(names.namespace()).withName(names.rootSecret()).get();
        if (secret != null && !TlsSecrets.text(secret, TlsSecrets.KEY).isEmpty()) {
            ClusterTls tls = tls(cluster.getMetadata().getUid(), names, secret);
            targets.forEach((o, target) -> addresses.put(o, new MemberAddress(target, tls)));
        }
        return addresses;
    }

    private ClusterTls tls(String uid, Names names, Secret secret) {
        String version = secret.getMetadata().getResourceVersion();
        Used last = used.get(uid);
        if (last != null && last.version().equals(version)) {
            return last.tls();
        }
        ClusterTls tls = tls(names.clientHost(), secret);
        used.put(uid, new Used(version, tls));
        return tls;
    }

    /** Connects to a cluster with the certificate in a secret. */
    public static ClusterTls tls(String host, Secret secret) {
        return ClusterTls.of(
                TlsSecrets.text(secret, TlsSecrets.AUTHORITY),
                TlsSecrets.text(secret, TlsSecrets.CERTIFICATE),
                TlsSecrets.text(secret, TlsSecrets.KEY),
                host);
    }
}
