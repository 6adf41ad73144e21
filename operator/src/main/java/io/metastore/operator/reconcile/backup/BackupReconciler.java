package io.metastore.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.metastore.operator.api.BackupPhase;
import io.metastore.operator.api.BackupStatus;
import io.metastore.operator.api.MetaStoreBackup;
import io.metastore.operator.manifest.Backups;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.reconcile.Conditions;
import io.metastore.operator.reconcile.ErrorStatus;
import io.metastore.operator.reconcile.Events;
import io.metastore.operator.reconcile.Retries;
import io.metastore.operator.reconcile.StatusPatch;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Reconciles a backup, which is created exactly once. */
@ControllerConfiguration(name = BackupReconciler.NAME)
@GradualRetry(
        maxAttempts = Retries.UNBOUNDED,
        initialInterval = Retries.FIRST_MILLIS,
        maxInterval = Retries.MAX_MILLIS)
public final class BackupReconciler implements Reconciler<MetaStoreBackup> {
    static final String NAME = "metastorebackup";

    private static final Duration WHILE_UNFINISHED = Duration.ofSeconds(10);

    private final BackupJobs jobs;
    private final Events events;
    private final Clock clock;

    BackupReconciler(BackupJobs jobs, Events events, Clock clock) {
        this.clock = clock;
        this.jobs = jobs;
        this.events = events;
    }

    @Override
    public List<EventSource<?, MetaStoreBackup>> prepareEventSources(
            EventSourceContext<MetaStoreBackup> context) {
        // Jobs refer to their backup as their owner.
        return List.of(
                new InformerEventSource<>(
                        InformerEventSourceConfiguration.from(Job.class, MetaStoreBackup.class)
                                .withLabelSelector(Names.COMPONENT_LABEL + "=" + Backups.COMPONENT)
                                .withNamespacesInheritedFromController()
                                .build(),
                        context));
    }

    @Override
    public UpdateControl<MetaStoreBackup> reconcile(
            MetaStoreBackup backup, Context<MetaStoreBackup> context) {
        BackupStatus before = backup.getStatus();
        if (backup.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.noUpdate();
        }
        if (before != null && before.hasEnded()) {
            return describeEnded(backup, before);
        }
        BackupStatus status = withReadiness(backup, jobs.advance(backup));
        if (status.equals(before)) {
            return UpdateControl.<MetaStoreBackup>noUpdate().rescheduleAfter(WHILE_UNFINISHED);
        }
        tell(backup, status);
        return UpdateControl.patchStatus(StatusPatch.of(new MetaStoreBackup(), backup, status))
                .rescheduleAfter(WHILE_UNFINISHED);
    }

    /** A backup that has ended under an operator before 0.6.0 lacks its condition. */
    private UpdateControl<MetaStoreBackup> describeEnded(
            MetaStoreBackup backup, BackupStatus before) {
        BackupStatus status = withReadiness(backup, before);
        return status.equals(before)
                ? UpdateControl.noUpdate()
                : UpdateControl.patchStatus(StatusPatch.of(new MetaStoreBackup(), backup, status));
    }

    private BackupStatus withReadiness(MetaStoreBackup backup, BackupStatus status) {
        Long generation = backup.getMetadata().getGeneration();
        BackupStatus before = backup.getStatus();
        var conditions =
                new Conditions(clock, before == null ? null : before.conditions(), generation);
        return status.with(
                generation,
                conditions.of(
                        Conditions.READY,
                        status.phase() == BackupPhase.Completed,
                        String.valueOf(status.phase()),
                        Objects.requireNonNullElse(status.message(), "")));
    }

    private void tell(MetaStoreBackup backup, BackupStatus status) {
        boolean failed = status.phase() == BackupPhase.Failed;
        String text =
                "%s of cluster %s%s"
                        .formatted(
                                status.location(),
                                backup.getSpec().clusterName(),
                                status.message() == null ? "" : ": " + status.message());
        events.tell(backup, "Backup" + status.phase(), text, failed);
    }

    @Override
    public ErrorStatusUpdateControl<MetaStoreBackup> updateErrorStatus(
            MetaStoreBackup backup, Context<MetaStoreBackup> context, Exception failure) {
        return new ErrorStatus(failure, clock)
                .patch(new MetaStoreBackup(), backup, BackupStatus.class);
    }
}
