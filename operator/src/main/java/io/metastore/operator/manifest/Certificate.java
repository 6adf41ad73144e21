package io.metastore.operator.manifest;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import io.metastore.operator.api.Issuer;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields of a Certificate (cert-manager) that this operator sets. */
@Group("cert-manager.io")
@Version("v1")
@Kind("Certificate")
public final class Certificate extends CustomResource<Certificate.Spec, Void>
        implements Namespaced {
    private static final long serialVersionUID = 1L;

    /** What the certificate is for, and who issues it. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            String secretName,
            String commonName,
            List<String> dnsNames,
            List<String> usages,
            Map<String, String> privateKey,
            Map<String, String> issuerRef) {}

    /** Asks cert-manager for a certificate. */
    public static Certificate of(
            MetaStoreCluster cluster, Issuer issuer, CertificateProfile profile) {
        Certificate certificate = new Certificate();
        certificate.setMetadata(Owner.metadata(cluster, profile.secret()));
        boolean user = profile.hosts().isEmpty();
        var hosts = user ? OwnClients.hostsOfUser(cluster) : profile.hosts();
        var usages =
                user
                        ? List.of("digital signature", "client auth")
                        : List.of("digital signature", "server auth", "client auth");
        var key = new TreeMap<>(Map.of("algorithm", "ECDSA", "encoding", "PKCS8"));
        var signer = new TreeMap<>(Map.of("group", "cert-manager.io"));
        signer.put("kind", issuer.kindOrDefault().name());
        signer.put("name", String.valueOf(issuer.name()));
        certificate.setSpec(
                new Spec(profile.secret(), profile.commonName(), hosts, usages, key, signer));
        return certificate;
    }
}
