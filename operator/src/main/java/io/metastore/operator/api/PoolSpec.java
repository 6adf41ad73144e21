package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The desired state of a pool. */
public record PoolSpec(
        @Required
                @Size(min = 1, max = 256)
                @JsonPropertyDescription(
                        "Its clusters. One that is taken off the list is deleted when it has no tenants.")
                @Nullable List<Cluster> clusters,
        @JsonPropertyDescription("The spec of each MetaStoreCluster. tls and auth are always on.")
                @Nullable ObjectNode template) {

    /** One cluster of the pool. */
    public record Cluster(
            @Required
                    @Size(min = 1, max = MetaStoreCluster.NAME_LENGTH_MAX)
                    @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
                    @JsonPropertyDescription("Name of the MetaStoreCluster.")
                    @Nullable String name) {}
}
