package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.certificate.Issued;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Secrets with certificates, and how members and tools use them. */
public final class TlsSecrets {
    public static final String AUTHORITY = "ca.crt";
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    /** Only in the secrets of tenants. */
    public static final String ENDPOINTS = "endpoints";

    static final String VOLUME = "tls";
    static final String MOUNT = "/etc/metastore/tls";

    private TlsSecrets() {}

    /** A secret in the form of cert-manager. */
    public static Secret of(
            MetaStoreCluster cluster,
            String name,
            String authority,
            String certificate,
            String key) {
        return new SecretBuilder()
                .withMetadata(Owner.metadata(cluster, name))
                .withType("kubernetes.io/tls")
                .addToData(AUTHORITY, encoded(authority))
                .addToData(CERTIFICATE, encoded(certificate))
                .addToData(KEY, encoded(key))
                .build();
    }

    /** A text in a secret, or an empty one. */
    public static String text(Secret secret, String key) {
        String encoded = secret.getData() == null ? null : secret.getData().get(key);
        return encoded == null
                ? ""
                : new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    /** The certificate and the key in a secret. */
    public static Issued issued(Secret secret) {
        return new Issued(text(secret, CERTIFICATE), text(secret, KEY));
    }

    public static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    static Volume volume(String secret) {
        return new VolumeBuilder()
                .withName(VOLUME)
                .withNewSecret()
                .withSecretName(secret)
                .endSecret()
                .build();
    }

    /**
     * Flags of a member. Users have certificates of the same authority, so other members are also
     * recognized by their host name.
     */
    static List<String> memberFlags(Names names) {
        return List.of(
                flag("cert-file", CERTIFICATE),
                flag("key-file", KEY),
                flag("trusted-ca-file", AUTHORITY),
                "--client-cert-auth",
                flag("peer-cert-file", CERTIFICATE),
                flag("peer-key-file", KEY),
                flag("peer-trusted-ca-file", AUTHORITY),
                "--peer-client-cert-auth",
                "--peer-cert-allowed-hostname=" + names.host(0));
    }

    /** Flags of a tool that connects to the cluster. */
    static List<String> toolFlags() {
        return List.of(flag("cacert", AUTHORITY), flag("cert", CERTIFICATE), flag("key", KEY));
    }

    private static String flag(String name, String file) {
        return "--%s=%s/%s".formatted(name, MOUNT, file);
    }
}
