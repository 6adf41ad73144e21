package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.Issuer;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.TlsSpec;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.Issued;
import io.metastore.operator.manifest.Certificate;
import io.metastore.operator.manifest.CertificateProfile;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.Pools;
import io.metastore.operator.manifest.TenantAddress;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.manifest.VolumeOwners;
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

    /**
     * On the secret of an authority that may have no owner, and that the next cluster of its name
     * takes.
     */
    private static final String RETAINED = "metastore.io/retained";

    /** Values of that annotation. Only what was retained for the volumes goes with them again. */
    private static final String FOR_TENANTS = "true";

    private static final String FOR_VOLUMES = "volumes";

    private final KubernetesClient client;
    private final Clock clock;
    private final Looks looks;

    public CertificateKeeper(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
        this.looks = new Looks(PAUSE, clock);
    }

    /** Does nothing for clusters without TLS. */
    public void keep(MetaStoreCluster cluster) {
        TlsSpec tls = cluster.getSpec().tls();
        if (tls == null || !looks.areDue(cluster)) {
            return;
        }
        Issuer issuer = tls.issuer();
        if (issuer == null) {
            issue(cluster);
            keepAuthorityWithVolumes(cluster);
        } else {
            request(cluster, issuer);
        }
        looks.succeeded(cluster);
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

    private void issue(MetaStoreCluster cluster) {
        String pool = cluster.getSpec().pool();
        Authority authority = pool == null ? authority(cluster) : authorityOfPool(cluster, pool);
        for (CertificateProfile profile : CertificateProfile.of(cluster)) {
            Secret present = secret(cluster, profile.secret());
            if (present == null || authority.isOutdated(issued(present), profile.hosts())) {
                Issued issued = authority.issue(profile.commonName(), profile.hosts());
                apply(manifest(cluster, profile.secret(), authority, issued));
            }
        }
    }

    /** The first cluster creates it. It outlives them all, as their volumes may. */
    private synchronized Authority authorityOfPool(MetaStoreCluster cluster, String pool) {
        ObjectMeta wanted = Pools.authority(cluster.getMetadata().getNamespace(), pool);
        Secret present = find(wanted.getNamespace(), wanted.getName()).orElse(null);
        if (present == null) {
            Authority created = Authority.create(pool + " pool CA", clock);
            Secret secret = manifest(cluster, wanted.getName(), created, created.own());
            secret.setMetadata(wanted);
            client.resource(secret).create();
            return created;
        }
        if (!Pools.AUTHORITY.equals(present.getMetadata().getLabels().get(Names.COMPONENT_LABEL))) {
            throw new IllegalStateException(
                    "secret %s does not belong to the pool; delete or rename it"
                            .formatted(wanted.getName()));
        }
        return new Authority(issued(present), clock);
    }

    /**
     * The clients of tenants outlive the cluster, and must trust the one that a restore puts in its
     * place.
     */
    public void retainAuthority(MetaStoreCluster cluster) {
        authorityWithoutTenants(cluster)
                .ifPresent(secret -> setOwners(secret, List.of(), FOR_TENANTS));
    }

    /** Clients must still trust a cluster that starts again from its volumes. */
    private void keepAuthorityWithVolumes(MetaStoreCluster cluster) {
        boolean goes = cluster.getSpec().storageOrDefault().deletesWhenDeleted();
        authorityWithoutTenants(cluster)
                .filter(secret -> secret.hasOwnerReferenceFor(cluster) != goes)
                .ifPresent(
                        secret ->
                                setOwners(
                                        secret,
                                        VolumeOwners.of(
                                                cluster, secret.getMetadata().getOwnerReferences()),
                                        FOR_VOLUMES));
    }

    private Optional<Secret> authorityWithoutTenants(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return find(names.namespace(), names.authoritySecret())
                .filter(
                        secret ->
                                secret.hasOwnerReferenceFor(cluster)
                                        || FOR_VOLUMES.equals(
                                                secret.getMetadata()
                                                        .getAnnotations()
                                                        .get(RETAINED)));
    }

    private void setOwners(Secret secret, List<OwnerReference> owners, String purpose) {
        var metadata = Map.of("ownerReferences", owners, "annotations", Map.of(RETAINED, purpose));
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata));
        client.resource(secret).patch(KubernetesSteps.MERGE, patch);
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
        Names names = Names.of(cluster);
        Secret present = secret(cluster, names.authoritySecret());
        if (present != null) {
            Authority found = new Authority(issued(present), clock);
            Authority amended = found.withKeyIdentifier().orElse(found).withKeyForKamaji();
            if (!amended.own().equals(found.own())) {
                apply(manifest(cluster, names.authoritySecret(), amended, amended.own()));
            }
            return amended;
        }
        Authority created = Authority.create(names.cluster() + " CA", clock);
        // Fails if there is one by now. Replacing an authority would lock everybody out.
        client.resource(manifest(cluster, names.authoritySecret(), created, created.own()))
                .create();
        return created;
    }

    private static Secret manifest(
            MetaStoreCluster cluster, String name, Authority authority, Issued issued) {
        return TlsSecrets.of(
                cluster, name, authority.own().certificate(), issued.certificate(), issued.key());
    }

    private static Issued issued(Secret secret) {
        return new Issued(
                TlsSecrets.text(secret, TlsSecrets.CERTIFICATE),
                TlsSecrets.text(secret, TlsSecrets.KEY));
    }

    /**
     * A secret of the cluster.
     *
     * @throws IllegalStateException if somebody else has a secret with this name
     */
    private @Nullable Secret secret(MetaStoreCluster cluster, String name) {
        Secret secret = find(cluster.getMetadata().getNamespace(), name).orElse(null);
        String uid = cluster.getMetadata().getUid();
        if (secret != null
                && !secret.getMetadata().getAnnotations().containsKey(RETAINED)
                && secret.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> owner.getUid().equals(uid))) {
            throw new IllegalStateException(
                    "secret %s does not belong to this resource; delete or rename it"
                            .formatted(name));
        }
        return secret;
    }

    private <T extends HasMetadata> void apply(T manifest) {
        client.resource(manifest).fieldManager(Names.MANAGER).forceConflicts().serverSideApply();
    }
}
