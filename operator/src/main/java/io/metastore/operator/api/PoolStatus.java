package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last observed state of a pool. */
public record PoolStatus(
        @JsonPropertyDescription("Generation of the specification that this status describes.")
                @Nullable Long observedGeneration,
        @JsonPropertyDescription("The clusters that respond.") @Nullable List<Cluster> clusters,
        @Nullable List<Condition> conditions) {

    /** How full a cluster is. */
    public record Cluster(
            @Nullable String name,
            @JsonPropertyDescription("Number of tenants, including those that move.")
                    @Nullable Integer tenants,
            @JsonPropertyDescription("The part of its quota that no tenant has.")
                    @Nullable String freeQuota) {}
}
