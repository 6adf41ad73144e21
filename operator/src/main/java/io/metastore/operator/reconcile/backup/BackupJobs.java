package io.metastore.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.metastore.operator.api.BackupPhase;
import io.metastore.operator.api.BackupStatus;
import io.metastore.operator.api.MetaStoreBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Backups;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.reconcile.Failures;
import io.metastore.operator.reconcile.JobState;
import io.metastore.operator.reconcile.JobTroubles;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts the job for a backup and tracks its progress. */
@ApplicationScoped
public class BackupJobs {
    private final KubernetesClient client;
    private final Images images;
    private final JobTroubles troubles;

    BackupJobs(KubernetesClient client, Images images) {
        this.client = client;
        this.images = images;
        this.troubles = new JobTroubles(client);
    }

    /** Takes the next step for an unfinished backup and returns its status. */
    BackupStatus advance(MetaStoreBackup backup) {
        String namespace = backup.getMetadata().getNamespace();
        Optional<Job> job =
                Optional.ofNullable(
                        client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(namespace)
                                .withName(Backups.jobName(backup))
                                .get());
        if (job.isEmpty()) {
            return begin(backup);
        }
        if (job.filter(present -> isOf(present, backup)).isEmpty()) {
            return status(
                    backup,
                    BackupPhase.Pending,
                    null,
                    "job %s exists but does not belong to this backup; delete it first"
                            .formatted(Backups.jobName(backup)));
        }
        return follow(backup, job.get());
    }

    private static boolean isOf(Job job, MetaStoreBackup backup) {
        return job.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> owner.getUid().equals(backup.getMetadata().getUid()));
    }

    private BackupStatus begin(MetaStoreBackup backup) {
        MetaStoreCluster cluster =
                client.resources(MetaStoreCluster.class)
                        .inNamespace(backup.getMetadata().getNamespace())
                        .withName(backup.getSpec().clusterName())
                        .get();
        if (cluster == null) {
            return status(
                    backup,
                    BackupPhase.Pending,
                    null,
                    "there is no cluster " + backup.getSpec().clusterName());
        }
        // The specified image may have been rejected.
        String image = cluster.getStatus() == null ? null : cluster.getStatus().image();
        try {
            client.resource(Backups.job(backup, cluster, images.pinnedTo(image))).create();
        } catch (KubernetesClientException e) {
            return status(
                    backup, BackupPhase.Pending, null, "the job was rejected: " + Failures.text(e));
        }
        return status(backup, BackupPhase.Running, null, null);
    }

    private BackupStatus follow(MetaStoreBackup backup, Job job) {
        return switch (JobState.of(job)) {
            case RUNNING ->
                    status(
                            backup,
                            BackupPhase.Running,
                            null,
                            troubles.obstacle(job)
                                    .map(cause -> "the job cannot start: " + cause)
                                    .orElse(null));
            case COMPLETE ->
                    status(
                            backup,
                            BackupPhase.Completed,
                            job.getStatus().getCompletionTime(),
                            null);
            case FAILED -> status(backup, BackupPhase.Failed, null, troubles.lastWords(job));
        };
    }

    private static BackupStatus status(
            MetaStoreBackup backup,
            BackupPhase phase,
            @Nullable String completedAt,
            @Nullable String message) {
        String file = Backups.file(backup);
        return new BackupStatus(
                phase, file, backup.getSpec().location(file), completedAt, message, null, null);
    }
}
