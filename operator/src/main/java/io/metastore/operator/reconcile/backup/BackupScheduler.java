package io.metastore.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.metastore.operator.api.BackupPhase;
import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.BackupStatus;
import io.metastore.operator.api.LastBackup;
import io.metastore.operator.api.MetaStoreBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.backup.BackupPlan;
import io.metastore.operator.backup.BackupStep;
import io.metastore.operator.backup.CronSchedule;
import io.metastore.operator.backup.ScheduledBackup;
import io.metastore.operator.manifest.Backups;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.member.Lineage;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.reconcile.backup.BackupState.Continuous;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates and deletes scheduled backups, and has the continuous one verified. */
@ApplicationScoped
public class BackupScheduler {
    private final KubernetesClient client;
    private final MemberCalls calls;
    private final Clock clock;
    private final AgentObserver agents;
    private final BackupVerifier verifier;

    public BackupScheduler(KubernetesClient client, MemberCalls calls, Images images, Clock clock) {
        this.calls = calls;
        this.client = client;
        this.clock = clock;
        this.agents = new AgentObserver(client, clock);
        this.verifier = new BackupVerifier(client, images, clock);
    }

    /** All backups of a cluster, scheduled or not. */
    public List<MetaStoreBackup> of(MetaStoreCluster cluster) {
        String name = cluster.getMetadata().getName();
        return backups(cluster).list().getItems().stream()
                .filter(backup -> name.equals(backup.getSpec().clusterName()))
                .toList();
    }

    /**
     * Executes the steps that are due now.
     *
     * @param present all backups of the cluster
     */
    public void keep(
            MetaStoreCluster cluster, List<MetaStoreBackup> present, MemberAddress leader) {
        @Nullable BackupSchedule desired = cluster.getSpec().backup();
        if (desired == null || desired.schedule() == null) {
            return;
        }
        Lineage lineage = calls.lineage(leader);
        BackupPlan plan =
                new BackupPlan(
                        cluster.getMetadata().getName(),
                        lineage.id(),
                        CronSchedule.parse(String.valueOf(desired.schedule())),
                        desired.keepOrDefault());
        List<ScheduledBackup> scheduled =
                present.stream()
                        .flatMap(
                                backup ->
                                        scheduled(backup, isRecent(backup, cluster, lineage))
                                                .stream())
                        .toList();
        plan.steps(scheduled, clock.instant()).forEach(step -> take(step, cluster));
    }

    /**
     * What can be restored. Begins a verification that is due.
     *
     * @param present all backups of the cluster
     * @param primary whether the cluster can have a continuous backup
     */
    public BackupState state(
            MetaStoreCluster cluster, List<MetaStoreBackup> present, boolean primary) {
        Optional<Continuous> continuous = primary ? agents.observe(cluster) : Optional.empty();
        return new BackupState(
                newest(present),
                continuous,
                verifier.keep(cluster, continuous.map(Continuous::status)));
    }

    /** The latest complete backup. */
    private static Optional<LastBackup> newest(List<MetaStoreBackup> backups) {
        return backups.stream()
                .filter(backup -> state(backup.getStatus()) == ScheduledBackup.State.COMPLETED)
                .max(
                        Comparator.comparing(
                                backup -> String.valueOf(backup.getStatus().completedAt())))
                .map(
                        backup ->
                                new LastBackup(
                                        backup.getMetadata().getName(),
                                        backup.getSpec().claimName(),
                                        backup.getStatus().file(),
                                        backup.getStatus().location(),
                                        backup.getStatus().completedAt()));
    }

    private NonNamespaceOperation<
                    MetaStoreBackup,
                    KubernetesResourceList<MetaStoreBackup>,
                    Resource<MetaStoreBackup>>
            backups(MetaStoreCluster cluster) {
        return client.resources(MetaStoreBackup.class)
                .inNamespace(cluster.getMetadata().getNamespace());
    }

    /** The time at which a copy of a lost cluster's resource was created says nothing. */
    private static boolean isRecent(
            MetaStoreBackup backup, MetaStoreCluster cluster, Lineage lineage) {
        String time =
                Backups.isScheduledBy(backup, cluster)
                        ? backup.getMetadata().getCreationTimestamp()
                        : Optional.ofNullable(backup.getStatus())
                                .map(BackupStatus::completedAt)
                                .orElse(null);
        return time != null && Instant.parse(time).isAfter(lineage.began());
    }

    private static Optional<ScheduledBackup> scheduled(MetaStoreBackup backup, boolean recent) {
        Map<String, String> annotations = backup.getMetadata().getAnnotations();
        return Optional.ofNullable(annotations)
                .map(all -> all.get(Names.DUE_ANNOTATION))
                .map(
                        due ->
                                new ScheduledBackup(
                                        backup.getMetadata().getName(),
                                        Instant.parse(due),
                                        Backups.file(backup),
                                        state(backup.getStatus()),
                                        recent));
    }

    private static ScheduledBackup.State state(@Nullable BackupStatus status) {
        if (status == null || !status.hasEnded()) {
            return ScheduledBackup.State.UNFINISHED;
        }
        return status.phase() == BackupPhase.Completed
                ? ScheduledBackup.State.COMPLETED
                : ScheduledBackup.State.FAILED;
    }

    private void take(BackupStep step, MetaStoreCluster cluster) {
        if (step instanceof BackupStep.Forget forget) {
            backups(cluster).withName(forget.name()).delete();
        } else if (step instanceof BackupStep.Make make) {
            make(make, cluster);
        }
    }

    private void make(BackupStep.Make make, MetaStoreCluster cluster) {
        MetaStoreBackup backup = Backups.scheduled(cluster, make.name(), make.due(), make.file());
        try {
            client.resource(backup).create();
        } catch (KubernetesClientException e) {
            // A backup with this name already exists, which is just as good.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
