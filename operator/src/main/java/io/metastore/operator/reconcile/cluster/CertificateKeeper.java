package io.metastore.operator.reconcile.cluster;

import static io.metastore.operator.manifest.TlsSecrets.issued;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.Issuer;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.TlsSpec;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.CaState;
import io.metastore.operator.certificate.Issued;
import io.metastore.operator.manifest.Certificate;
import io.metastore.operator.manifest.CertificateProfile;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.TenantAddress;
import io.metastore.operator.manifest.TlsSecrets;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates and renews the certificates of clusters with TLS, or asks cert-manager to do so. Members
 * read their new certificate from the secret, without a restart.
 */
@ApplicationScoped
public class CertificateKeeper {
    /** Time between two looks at the same specification. */
    private static final Duration PAUSE = Duration.ofMinutes(10);

    /** A certificate whose CA has lost its key gets the new CA this long before it expires. */
    static final Duration LAST_DAYS = Duration.ofDays(7);

    private final KubernetesClient client;
    private final Clock clock;
    private final Looks looks;
    private final AuthoritySecrets authorities;

    public CertificateKeeper(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
        this.looks = new Looks(PAUSE, clock);
        this.authorities = new AuthoritySecrets(client, clock);
    }

    /** Returns the operator's CA; empty for clusters with an issuer or without TLS. */
    public Optional<CaState> keep(MetaStoreCluster cluster) {
        TlsSpec tls = cluster.getSpec().tls();
        if (tls == null) {
            return Optional.empty();
        }
        Issuer issuer = tls.issuer();
        if (issuer != null) {
            if (looks.areDue(cluster)) {
                request(cluster, issuer);
                looks.succeeded(cluster);
            }
            return Optional.empty();
        }
        CaState ca = authorities.keep(cluster);
        if (ca.isReplacing()
                || looks.areDue(cluster)
                || secret(cluster, Names.of(cluster).rootSecret()) == null) {
            CertificateProfile.of(cluster).forEach(profile -> issue(cluster, profile, ca));
            authorities.keepWithVolumes(cluster);
            looks.succeeded(cluster);
        }
        return Optional.of(ca);
    }

    /** Whether the cluster rejects the clients of other clusters; empty without TLS. */
    Optional<Separation> separation(MetaStoreCluster cluster) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return Separation.of(cluster, () -> secretsWithoutUserHost(cluster), now);
    }

    private List<String> secretsWithoutUserHost(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return CertificateProfile.of(cluster).stream()
                .filter(profile -> profile.hosts().isEmpty())
                .flatMap(profile -> find(names.namespace(), profile.secret()).stream())
                .filter(secret -> lacks(secret, names.userHost()))
                .map(secret -> secret.getMetadata().getName())
                .toList();
    }

    private static boolean lacks(Secret secret, String host) {
        try {
            return !issued(secret).hosts().contains(host);
        } catch (IllegalArgumentException notIssuedYet) {
            return true;
        }
    }

    /** Also withdraws the requests for removed users, which cert-manager would renew forever. */
    private void request(MetaStoreCluster cluster, Issuer issuer) {
        List<CertificateProfile> profiles = CertificateProfile.of(cluster);
        profiles.forEach(profile -> apply(Certificate.of(cluster, issuer, profile)));
        List<String> wanted = profiles.stream().map(CertificateProfile::secret).toList();
        Names names = Names.of(cluster);
        var requests = client.resources(Certificate.class).inNamespace(names.namespace());
        for (Certificate request : requests.withLabels(names.labels()).list().getItems()) {
            String name = request.getMetadata().getName();
            if (request.hasOwnerReferenceFor(cluster) && !wanted.contains(name)) {
                requests.withName(name).delete();
            }
        }
    }

    /**
     * Other trust comes with another certificate, by which a member shows that it has loaded both.
     */
    private void issue(MetaStoreCluster cluster, CertificateProfile profile, CaState ca) {
        Secret present = secret(cluster, profile.secret());
        if (present != null && isCurrent(present, profile, ca)) {
            return;
        }
        Optional<Authority> signer = ca.signer(profile.isForMembers());
        Issued issued =
                signer.isEmpty() && present != null && lasts(present)
                        ? issued(present)
                        : signer.orElse(ca.current()).issue(profile.commonName(), profile.hosts());
        apply(
                TlsSecrets.of(
                        cluster,
                        profile.secret(),
                        ca.trusted(),
                        issued.certificate(),
                        issued.key()));
    }

    /** Whether a secret has what this stage of the CA asks for. */
    boolean isCurrent(Secret secret, CertificateProfile profile, CaState ca) {
        return TlsSecrets.text(secret, TlsSecrets.AUTHORITY).equals(ca.trusted())
                && ca.signer(profile.isForMembers())
                        .map(signer -> !signer.isOutdated(issued(secret), profile.hosts()))
                        .orElseGet(() -> lasts(secret));
    }

    private boolean lasts(Secret secret) {
        return issued(secret).lastsUntil(clock.instant().plus(LAST_DAYS));
    }

    /**
     * The clients of tenants outlive the cluster, and must trust the one that a restore puts in its
     * place.
     */
    public void retainAuthority(MetaStoreCluster cluster) {
        authorities.retainForTenants(cluster);
    }

    /** Empty if the secret lacks the certificate of a CA, or its key. */
    public Optional<Authority> authorityIn(Secret given) {
        return Authority.given(issued(given), clock);
    }

    /** Of the cluster, the secret gets only what is public: its authority and its address. */
    public void keepRootOfTenant(
            MetaStoreCluster standIn, Authority authority, Names cluster, TenantAddress address) {
        String name = Names.of(standIn).rootSecret();
        Secret present = secret(standIn, name);
        Issued issued =
                present == null || authority.isOutdated(issued(present), List.of())
                        ? authority.issue("root", List.of())
                        : issued(present);
        String trusted =
                authority.own().certificate()
                        + TlsSecrets.text(root(cluster), TlsSecrets.AUTHORITY);
        Secret wanted = TlsSecrets.of(standIn, name, trusted, issued.certificate(), issued.key());
        wanted.getData().put(TlsSecrets.ENDPOINTS, TlsSecrets.encoded(address.url()));
        if (present == null
                || !present.getData().entrySet().containsAll(wanted.getData().entrySet())) {
            apply(wanted);
        }
    }

    /**
     * Lets the secret of a tenant trust a new CA of its cluster, while nothing else about the
     * tenant can be applied.
     */
    public void addTrustOfTenant(MetaStoreCluster standIn, Names cluster) {
        Secret present = secret(standIn, Names.of(standIn).rootSecret());
        if (present == null) {
            return;
        }
        String trusted = TlsSecrets.text(present, TlsSecrets.AUTHORITY);
        String ofCluster = TlsSecrets.text(root(cluster), TlsSecrets.AUTHORITY);
        if (!trusted.contains(ofCluster)) {
            var data = Map.of(TlsSecrets.AUTHORITY, TlsSecrets.encoded(trusted + ofCluster));
            client.resource(present)
                    .patch(
                            KubernetesSteps.MERGE,
                            client.getKubernetesSerialization().asJson(Map.of("data", data)));
        }
    }

    /**
     * @throws IllegalStateException if there is no such secret
     */
    public Secret root(Names names) {
        return find(names.namespace(), names.rootSecret())
                .orElseThrow(
                        () ->
                                new IllegalStateException(
                                        "secret %s is missing".formatted(names.rootSecret())));
    }

    public Optional<Secret> find(String namespace, String name) {
        return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get());
    }

    /** That of a cluster, or of the stand-in for a tenant. It is created at first use. */
    public Authority authority(MetaStoreCluster cluster) {
        return authorities.keep(cluster).current();
    }

    /**
     * A secret of the cluster.
     *
     * @throws IllegalStateException if somebody else has a secret with this name
     */
    private @Nullable Secret secret(MetaStoreCluster cluster, String name) {
        Secret secret = find(cluster.getMetadata().getNamespace(), name).orElse(null);
        if (secret != null) {
            AuthoritySecrets.requireOwn(cluster, secret);
        }
        return secret;
    }

    private <T extends HasMetadata> void apply(T manifest) {
        client.resource(manifest).fieldManager(Names.MANAGER).forceConflicts().serverSideApply();
    }
}
