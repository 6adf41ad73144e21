package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last observed state of a tenant. */
public record TenantStatus(
        @JsonPropertyDescription("Generation of the specification that this status describes.")
                @Nullable Long observedGeneration,
        @JsonPropertyDescription(
                        "Name in the cluster. Once it is set, deleting this resource ends the access.")
                @Nullable String name,
        @JsonPropertyDescription("The cluster that has the data, or from which it moves.")
                @Nullable String cluster,
        @JsonPropertyDescription("The other cluster of a move that is neither finished nor undone.")
                @Nullable String movingTo,
        @JsonPropertyDescription("Secret with ca.crt, tls.crt, tls.key and endpoints.")
                @Nullable String secretName,
        @JsonPropertyDescription("Its cluster was a standby, so it is never added empty.")
                @Nullable Boolean waitedOnStandby,
        @JsonPropertyDescription("Name of the DataStore for Kamaji.") @Nullable String dataStore,
        @JsonPropertyDescription("Size of the data with its history, rounded up.")
                @Nullable String size,
        @JsonPropertyDescription("The quota that is in force.") @Nullable String quota,
        @JsonPropertyDescription("Disk for a snapshot, if that has outgrown the quota.")
                @Nullable Long snapshotBytes,
        @JsonPropertyDescription("The tenant's own continuous backup.")
                @Nullable ContinuousStatus backup,
        @Nullable List<Condition> conditions) {
    static final TenantStatus NONE =
            new TenantStatus(
                    null, null, null, null, null, null, null, null, null, null, null, null);
}
