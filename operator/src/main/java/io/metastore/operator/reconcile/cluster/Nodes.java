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

    /** Since when the node of a pod has not been ready; empty if it is, or if that is unknown. */
    Optional<Instant> downSince(Pod pod) {
        return of(pod).map(Node::getStatus).stream()
                .flatMap(status -> status.getConditions().stream())
                .filter(c -> c.getType().equals("Ready") && !c.getStatus().equals("True"))
                .findFirst()
                .map(NodeCondition::getLastTransitionTime)
                .map(Instant::parse);
    }

    /** Newer versions of Kubernetes copy the label of the node to the pod. */
    Optional<String> zone(Pod pod) {
        return label(pod).or(() -> of(pod).flatMap(Nodes::label));
    }

    private static Optional<String> label(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getLabels().get(Names.ZONE_LABEL));
    }

    private Optional<Node> of(Pod pod) {
        String name = pod.getSpec().getNodeName();
        if (name == null || clock.instant().isBefore(refusedUntil)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(client.nodes().withName(name).get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                refusedUntil = clock.instant().plus(AFTER_REFUSAL);
            }
            return Optional.empty();
        }
    }
}
