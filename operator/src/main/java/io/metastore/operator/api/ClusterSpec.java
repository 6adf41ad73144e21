package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The desired state of a cluster. */
@ValidationRule(
        value = "self.replicas % 2 == 1",
        message =
                "replicas must be 1, 3, 5 or 7, because an even number"
                        + " does not tolerate more failures")
@ValidationRule(
        value = "!(has(self.image) && has(self.version))",
        message = "set either image or version, not both")
@ValidationRule(
        value =
                "has(self.restore) == has(oldSelf.restore) &&"
                        + " (!has(self.restore) || self.restore =="
                        + " oldSelf.restore)",
        message = "restore cannot be changed after the cluster has been created")
@ValidationRule(
        value =
                "!has(self.quota) || (isQuantity(self.quota) &&"
                        + " quantity(self.quota).isGreaterThan(quantity('0')))",
        message = "quota must be a size such as 2Gi")
@ValidationRule(
        value = "!has(self.options) || self.options.all(k, k.matches('^[a-z][a-z0-9-]{0,62}$'))",
        message = "options must be named like flags, without the leading dashes")
@ValidationRule(
        value = "!has(self.options) || !self.options.exists(k, k in " + Options.RESERVED + ")",
        message = "the operator sets names, URLs, directories, storage and quota")
@ValidationRule(
        value = "has(self.auth) || !has(oldSelf.auth)",
        message = "auth cannot be removed, because everybody could then read and write all keys")
@ValidationRule(
        value = "!has(self.auth) || has(self.tls)",
        message = "auth requires tls, because users are identified by certificates")
@ValidationRule(
        value = "!has(self.leaderZones) || self.leaderZones.all(z, z != '' && size(z) <= 63)",
        message =
                "leaderZones must be values of the label topology.kubernetes.io/zone, such as eu-west-1a")
@ValidationRule(
        value = "!has(self.standby) || !has(self.standby.secretName) || has(self.tls)",
        message =
                "standby.secretName requires tls, because the standby gets the users of the primary,"
                        + " and the operator then signs in with a certificate")
@ValidationRule(
        value =
                "has(self.pool) == has(oldSelf.pool) && (!has(self.pool) || self.pool == oldSelf.pool)",
        message = "pool cannot be changed, because the cluster has the CA of its pool")
@ValidationRule(
        value = "!has(self.pool) || (has(self.tls) && !has(self.tls.issuer) && !has(self.standby))",
        message = "a cluster of a pool needs tls without an issuer, and cannot be a standby")
@ValidationRule(
        value =
                "!has(self.pool) || !has(self.backup) || !has(self.backup.continuous) || !has(self.backup.continuous.directory)",
        message =
                "backup.continuous.directory cannot be set in a pool, because each cluster needs its own")
public record ClusterSpec(
        @Required
                @Min(1)
                @Max(7)
                @Default("3")
                @SpecReplicas
                @JsonPropertyDescription("Number of members: 1, 3, 5 or 7.")
                @Nullable Integer replicas,
        @Size(min = 1, max = 512)
                @JsonPropertyDescription("Image of the members (default: set by the operator).")
                @Nullable String image,
        @Pattern("^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$")
                @JsonPropertyDescription("Tag of the operator's default image.")
                @Nullable String version,
        @JsonPropertyDescription("Storage engine and volumes of the members.") @Default("{}")
                @Nullable StorageSpec storage,
        @JsonPropertyDescription("Resource requests and limits of each member.")
                @Nullable ResourceRequirements resources,
        @Size(min = 1, max = 32)
                @JsonPropertyDescription(
                        "Maximum size of the data, such as 2Gi. Writes beyond it are rejected.")
                @Nullable String quota,
        @Size(max = 64)
                @JsonPropertyDescription(
                        "Additional settings of the members, named like the" + " server's flags.")
                @Nullable Map<String, String> options,
        @JsonPropertyDescription("Changes to the operator's pod template.")
                @Nullable PodOverrides pod,
        @Default("OneByOne")
                @JsonPropertyDescription(
                        "OneByOne restarts members one at a time when their"
                                + " template changes, the leader last. OnDelete waits"
                                + " until you delete the pods.")
                @Nullable UpdateStrategy updateStrategy,
        @JsonPropertyDescription("How upgrades are finished.") @Nullable UpgradeSpec upgrade,
        @Default("true")
                @JsonPropertyDescription(
                        "Whether to create a network policy that allows only"
                                + " members and the operator to connect to the peer port.")
                @Nullable Boolean networkPolicy,
        @JsonPropertyDescription("Who may connect, and to which member.")
                @Nullable ClientsSpec clients,
        @JsonPropertyDescription("Encrypts all connections; {} is enough.") @Nullable TlsSpec tls,
        @JsonPropertyDescription("Turns authentication on, with these users and roles.")
                @Nullable AuthSpec auth,
        @JsonPropertyDescription(
                        "Whether the operator adds tls and auth to a new cluster that lacks them."
                                + " It changes no cluster that exists (default: false).")
                @Nullable Boolean secureWhenCreated,
        @JsonPropertyDescription("Scheduled and continuous backups.")
                @Nullable BackupSchedule backup,
        @JsonPropertyDescription("Backup to create the cluster from.")
                @Nullable RestoreSource restore,
        @JsonPropertyDescription("Keeps this cluster equal to another one, until it is promoted.")
                @Nullable StandbySpec standby,
        @Size(max = 8)
                @JsonPropertyDescription(
                        "Zones in which the leader should run, the best one first, as in the label"
                                + " topology.kubernetes.io/zone of the nodes.")
                @Nullable List<String> leaderZones,
        @Default("true")
                @JsonPropertyDescription(
                        "Whether a member with wrong or damaged data is replaced by a fresh copy."
                                + " The damaged data stays on its volume.")
                @Nullable Boolean autoRepair,
        @Pattern("^[1-9][0-9]{0,4}[smh]$")
                @JsonPropertyDescription(
                        "How long a node may be down before its member is replaced and its"
                                + " volume given up, such as 30m (default: for ever)."
                                + " The member stays until another node can take a new one.")
                @Nullable String replaceAfter,
        @JsonPropertyDescription(
                        "Continues from one member when the majority is lost, once."
                                + " Writes that this member lacks are lost.")
                @Nullable RecoverSpec recover,
        @JsonPropertyDescription(
                        "Nodes requires a node for each member, and Zones also an even"
                                + " spread over at least three zones (default: Preferred).")
                @Nullable Spread spread,
        @Default("false")
                @JsonPropertyDescription("Whether the operator makes no changes to the cluster.")
                @Nullable Boolean paused,
        @JsonPropertyDescription(
                        "Who may ask for a MetaStoreTenant (default: only this namespace).")
                @Nullable TenantsSpec tenants,
        @Size(min = 1, max = MetaStoreCluster.NAME_LENGTH_MAX)
                @Pattern(TenantsSpec.NAME)
                @JsonPropertyDescription(
                        "The MetaStorePool that runs this cluster, which sets the field.")
                @Nullable String pool) {

    /** The default number of members. */
    public static final int REPLICAS = 3;

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    /** The fields that a tenant sets. They become those of the same name in a specification. */
    record OfTenant(
            @Nullable String image,
            String quota,
            @Nullable PodOverrides pod,
            TlsSpec tls,
            @Nullable BackupSchedule backup) {}

    /** Has only what the certificates and the backup of a tenant depend on. */
    public static ClusterSpec ofTenant(
            @Nullable String image,
            String quota,
            @Nullable PodOverrides pod,
            @Nullable BackupSchedule backup) {
        var tls = new TlsSpec(null, null, null);
        return JSON.convertValue(new OfTenant(image, quota, pod, tls, backup), ClusterSpec.class);
    }

    public TenantsSpec tenantsOrDefault() {
        return tenants == null ? TenantsSpec.DEFAULT : tenants;
    }

    public CaSpec caOrDefault() {
        return tls == null || tls.ca() == null ? CaSpec.DEFAULT : tls.ca();
    }

    public ClientsSpec clientsOrDefault() {
        return clients == null ? ClientsSpec.DEFAULT : clients;
    }

    public int replicasOrDefault() {
        return replicas == null ? REPLICAS : replicas;
    }

    public StorageSpec storageOrDefault() {
        return storage == null ? StorageSpec.DEFAULT : storage;
    }

    public Map<String, String> optionsOrEmpty() {
        return options == null ? Map.of() : options;
    }

    public PodOverrides podOrNone() {
        return pod == null ? PodOverrides.NONE : pod;
    }

    public boolean rollsOneByOne() {
        return updateStrategy != UpdateStrategy.OnDelete;
    }

    public UpgradeFinish finishOrDefault() {
        return upgrade == null || upgrade.finish() == null
                ? UpgradeFinish.Manual
                : upgrade.finish();
    }

    public boolean hasNetworkPolicy() {
        return networkPolicy == null || networkPolicy;
    }

    public List<String> leaderZonesOrEmpty() {
        return leaderZones == null ? List.of() : leaderZones;
    }

    /** How long a member waits for its node; empty for ever. */
    public Optional<Duration> nodeDownMax() {
        return Optional.ofNullable(replaceAfter).map(time -> Duration.parse("PT" + time));
    }

    public boolean repairs() {
        return autoRepair == null || autoRepair;
    }

    public boolean isPaused() {
        return paused != null && paused;
    }
}
