package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The desired state of a tenant. */
@ValidationRule(
        value =
                "has(self.cluster.__namespace__) == has(oldSelf.cluster.__namespace__) && (!has(self.cluster.__namespace__) || self.cluster.__namespace__ == oldSelf.cluster.__namespace__)",
        message =
                "cluster.namespace cannot be changed, because a tenant moves only within its pool")
@ValidationRule(
        value =
                "!has(self.quota) || (isQuantity(self.quota) && quantity(self.quota)"
                        + TenantSpec.ABOVE_ZERO
                        + ")",
        message = "quota must be a size such as 2Gi")
public record TenantSpec(
        @Required
                @JsonPropertyDescription(
                        "The cluster that keeps the data. Another name moves the tenant within its pool.")
                @Nullable Cluster cluster,
        @Size(min = 1, max = 32)
                @JsonPropertyDescription(
                        "Maximum size of the data with its history (default: 256Mi).")
                @Nullable String quota,
        @JsonPropertyDescription("Limits that keep the tenant from harming others.")
                @Nullable Limits limits,
        @JsonPropertyDescription(
                        "CA of the tenant's clients (default: one that the operator creates).")
                @Nullable Authority authority,
        @JsonPropertyDescription("A continuous backup of this tenant alone, in its own namespace.")
                @Nullable Backup backup,
        @JsonPropertyDescription("Whether to create a DataStore for Kamaji (default: false).")
                @Nullable Boolean kamaji,
        @Default("Retain")
                @JsonPropertyDescription(
                        "Retain or Delete the data when this resource is deleted. Access ends either way.")
                @Nullable VolumePolicy whenDeleted) {
    static final String ABOVE_ZERO = ".isGreaterThan(quantity('0'))";

    /** Names a cluster. */
    public record Cluster(
            @Required
                    @Size(min = 1, max = MetaStoreCluster.NAME_LENGTH_MAX)
                    @Pattern(TenantsSpec.NAME)
                    @Nullable String name,
            @Size(min = 1, max = 63)
                    @Pattern(TenantsSpec.NAME)
                    @JsonPropertyDescription("Default: that of this resource.")
                    @Nullable String namespace) {}

    /** An existing CA. */
    public record Authority(
            @Required
                    @Size(min = 1, max = 253)
                    @Pattern("^[a-z0-9][-a-z0-9.]*$")
                    @JsonPropertyDescription(
                            "Secret in the same namespace with tls.crt and tls.key of the CA.")
                    @Nullable String secretName) {}

    /** Absent limits have the defaults of the server. */
    @ValidationRule(
            value = "!has(self.retention) || self.retention.matches('^[0-9]{1,5}[smhd]$')",
            message = "retention must be a whole number with the unit s, m, h or d, such as 5m")
    @ValidationRule(
            value =
                    "!has(self.writeBytesPerSecond) || (isQuantity(self.writeBytesPerSecond) && quantity(self.writeBytesPerSecond)"
                            + ABOVE_ZERO
                            + ")",
            message = "writeBytesPerSecond must be a size such as 8Mi")
    @ValidationRule(
            value =
                    "!has(self.readBytesPerSecond) || (isQuantity(self.readBytesPerSecond) && quantity(self.readBytesPerSecond)"
                            + ABOVE_ZERO
                            + ")",
            message = "readBytesPerSecond must be a size such as 32Mi")
    public record Limits(
            @Size(max = 16)
                    @JsonPropertyDescription(
                            "History that automatic compaction keeps; 0s turns it off.")
                    @Nullable String retention,
            @Min(1) @JsonPropertyDescription("Changes per second at each member.")
                    @Nullable Long writesPerSecond,
            @Size(max = 32) @JsonPropertyDescription("Their size, such as 8Mi.")
                    @Nullable String writeBytesPerSecond,
            @Min(1) @JsonPropertyDescription("Reads per second at each member.")
                    @Nullable Long readsPerSecond,
            @Size(max = 32) @JsonPropertyDescription("The size of their responses, such as 32Mi.")
                    @Nullable String readBytesPerSecond,
            @Min(1) @Max(100) @JsonPropertyDescription("Share of one processor for large reads.")
                    @Nullable Long scanPercent,
            @Min(1) @JsonPropertyDescription("Watchers at each member.") @Nullable Long watchers,
            @Min(1) @JsonPropertyDescription("Connections to each member.")
                    @Nullable Long connections,
            @Min(1) @JsonPropertyDescription("Number of leases.") @Nullable Long leases,
            @Min(1) @JsonPropertyDescription("Keys that the ranges of one write may cover.")
                    @Nullable Long keysPerWrite) {}

    /** Where and how a tenant is backed up. */
    @ValidationRule(value = BackupPlace.ONE_PLACE, message = BackupPlace.ONE_PLACE_MESSAGE)
    public record Backup(
            @Size(min = 1, max = 253)
                    @JsonPropertyDescription("Persistent volume claim to store the backup on.")
                    @Nullable String claimName,
            @JsonPropertyDescription("S3 bucket to store the backup in, instead of a claim.")
                    @Nullable S3Storage s3,
            @Required
                    @Default("{}")
                    @JsonPropertyDescription(
                            "As for a cluster. The default directory is <namespace>.<name>-continuous.")
                    @Nullable ContinuousBackup continuous,
            @JsonPropertyDescription("Changes to the pods of the agent and of the verification.")
                    @Nullable PodOverrides pod) {}
}
