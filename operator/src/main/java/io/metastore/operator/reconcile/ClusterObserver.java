package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.MemberPods;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberEntry;
import io.metastore.operator.member.MemberReport;
import io.metastore.operator.plan.DesiredState;
import io.metastore.operator.plan.Fleet;
import io.metastore.operator.plan.ObservedState;
import io.metastore.operator.plan.Restore;
import io.metastore.operator.plan.Restore.Stage;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Observes the current state of a cluster. Reads from the API server instead of a cache, because a
 * step based on stale data could cost the quorum.
 */
@ApplicationScoped
public class ClusterObserver {
    private final KubernetesClient client;
    private final MemberConnections connections;
    private final PodReports podReports;
    private final Images images;
    private final JobTroubles troubles;

    ClusterObserver(
            KubernetesClient client,
            MemberConnections connections,
            PodReports podReports,
            Images images) {
        this.client = client;
        this.connections = connections;
        this.podReports = podReports;
        this.images = images;
        this.troubles = new JobTroubles(client);
    }

    Observation observe(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        Map<Integer, Pod> pods = pods(names);
        Map<Integer, String> targets = new TreeMap<>();
        pods.forEach(
                (ordinal, pod) -> PodReports.target(pod).ifPresent(t -> targets.put(ordinal, t)));
        Map<Integer, MemberAddress> addresses = connections.to(cluster, targets);
        Map<Integer, MemberReport> reports = podReports.ask(addresses);
        Optional<List<MemberEntry>> entries = podReports.members(addresses, reports);
        return new Observation(
                names, state(cluster, names, pods, reports, entries), addresses, reports, entries);
    }

    private ObservedState state(
            MetaStoreCluster cluster,
            Names names,
            Map<Integer, Pod> pods,
            Map<Integer, MemberReport> reports,
            Optional<List<MemberEntry>> entries) {
        Optional<ConfigMap> joinList =
                Optional.ofNullable(
                        client.configMaps()
                                .inNamespace(names.namespace())
                                .withName(names.joinList())
                                .get());
        long bytes =
                Quantity.getAmountInBytes(
                                new Quantity(cluster.getSpec().storageOrDefault().sizeOrDefault()))
                        .longValue();
        return new ObservedState(
                desired(cluster),
                restore(cluster, names),
                fleet(names),
                joinList.map(Observations::joinList),
                pods.entrySet().stream()
                        .map(
                                pod ->
                                        Observations.pod(
                                                pod.getKey(),
                                                pod.getValue(),
                                                joinList,
                                                Optional.ofNullable(reports.get(pod.getKey()))))
                        .toList(),
                volumes(names).entrySet().stream()
                        .map(
                                claim ->
                                        Observations.volume(
                                                claim.getKey(),
                                                claim.getValue(),
                                                bytes,
                                                Optional.ofNullable(pods.get(claim.getKey()))))
                        .toList(),
                entries.map(all -> all.stream().map(e -> Observations.member(e, names)).toList()),
                names::peerUrl);
    }

    private DesiredState desired(MetaStoreCluster cluster) {
        ClusterSpec spec = cluster.getSpec();
        return new DesiredState(
                spec.replicasOrDefault(),
                MemberPods.templateId(cluster, images),
                spec.isPaused(),
                spec.rollsOneByOne(),
                spec.storageOrDefault().deletesWhenScaled());
    }

    private Restore restore(MetaStoreCluster cluster, Names names) {
        if (cluster.getSpec().restore() == null) {
            return new Restore(Stage.NotWanted);
        }
        return Optional.ofNullable(
                        client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(names.namespace())
                                .withName(names.restoreJob())
                                .get())
                .map(this::restore)
                .orElse(new Restore(Stage.Due));
    }

    private Restore restore(Job job) {
        return switch (JobState.of(job)) {
            case RUNNING ->
                    troubles.obstacle(job)
                            .map(cause -> new Restore(Stage.Stuck, cause))
                            .orElse(new Restore(Stage.Running));
            case COMPLETE -> new Restore(Stage.Done);
            case FAILED -> new Restore(Stage.Failed, troubles.lastWords(job));
        };
    }

    private Optional<Fleet> fleet(Names names) {
        return Optional.ofNullable(
                        client.apps()
                                .statefulSets()
                                .inNamespace(names.namespace())
                                .withName(names.cluster())
                                .get())
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .map(ClusterObserver::fleet);
    }

    private static Fleet fleet(StatefulSet set) {
        Map<String, String> annotations =
                set.getSpec().getTemplate().getMetadata().getAnnotations();
        return new Fleet(
                set.getSpec().getReplicas(),
                annotations == null ? "" : annotations.getOrDefault(Names.TEMPLATE_ANNOTATION, ""));
    }

    private Map<Integer, Pod> pods(Names names) {
        return byOrdinal(
                client.pods()
                        .inNamespace(names.namespace())
                        .withLabels(names.selector())
                        .list()
                        .getItems(),
                names.cluster());
    }

    private Map<Integer, PersistentVolumeClaim> volumes(Names names) {
        return byOrdinal(
                client.persistentVolumeClaims()
                        .inNamespace(names.namespace())
                        .withLabels(names.selector())
                        .list()
                        .getItems(),
                names.claims());
    }

    private static <T extends HasMetadata> Map<Integer, T> byOrdinal(
            List<T> resources, String prefix) {
        Map<Integer, T> byOrdinal = new TreeMap<>();
        for (T resource : resources) {
            Observations.ordinal(resource.getMetadata().getName(), prefix)
                    .ifPresent(ordinal -> byOrdinal.put(ordinal, resource));
        }
        return byOrdinal;
    }
}
