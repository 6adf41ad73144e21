package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.metastore.operator.manifest.Names;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the nodes of pods, which an operator for one namespace may not be allowed to. Any thread.
 */
final class Nodes {
    /** Each refusal is an entry in the audit log. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final Clock clock;
    private volatile Instant refusedUntil = Instant.MIN;

    Nodes(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * A node that is not ready.
     *
     * @param since empty if the node was deleted
     */
    record Outage(String node, Optional<Instant> since) {
        String text() {
            return since.map(time -> "node %s is not ready (since %s)".formatted(node, time))
                    .orElse("node %s was deleted".formatted(node));
        }
    }

    /** Empty if the node is ready, or if that is unknown. */
    Optional<Outage> outage(String name) {
        return read(
                name,
                node ->
                        node.isEmpty()
                                ? Optional.of(new Outage(name, Optional.empty()))
                                : outage(node.get()));
    }

    private static Optional<Outage> outage(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(c -> c.getType().equals("Ready") && !c.getStatus().equals("True"))
                .findFirst()
                .map(NodeCondition::getLastTransitionTime)
                .map(Instant::parse)
                .map(since -> new Outage(node.getMetadata().getName(), Optional.of(since)));
    }

    /** Newer versions of Kubernetes copy the label of the node to the pod. */
    Optional<String> zone(Pod pod) {
        return label(pod)
                .or(() -> read(pod.getSpec().getNodeName(), node -> node.flatMap(Nodes::label)));
    }

    private static Optional<String> label(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getLabels().get(Names.ZONE_LABEL));
    }

    /** Empty if the node cannot be read. For one that does not exist, the function gets nothing. */
    private <T> Optional<T> read(
            @Nullable String name, Function<Optional<Node>, Optional<T>> fact) {
        if (name == null || clock.instant().isBefore(refusedUntil)) {
            return Optional.empty();
        }
        try {
            return fact.apply(Optional.ofNullable(client.nodes().withName(name).get()));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                refusedUntil = clock.instant().plus(AFTER_REFUSAL);
            }
            return Optional.empty();
        }
    }
}
