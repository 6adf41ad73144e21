package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How clients reach the members. */
public record ClientsSpec(
        @Size(max = 64)
                @JsonPropertyDescription(
                        "Who the network policy admits to the ports for clients and metrics,"
                                + " besides the operator and its pods. Default: with tls everybody,"
                                + " and without it only this namespace and scrapes of the metrics."
                                + " A cluster from before 0.8.0 goes on admitting everybody.")
                @Nullable List<NetworkPolicyPeer> from,
        @Pattern("^Prefer(Close|SameZone|SameNode)$")
                @JsonPropertyDescription(
                        "As in a service: PreferClose leads clients to a member in their zone.")
                @Nullable String trafficDistribution) {
    static final ClientsSpec DEFAULT = new ClientsSpec(null, null);
}
