package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.BackupSpec;
import io.metastore.operator.api.MetaStoreBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Scheduled backups, and the job that creates a backup. */
public final class Backups {
    /** The labels of backup jobs and their pods. */
    public static final String COMPONENT = "backup";

    /** Maximum duration of a backup, so that it cannot block the next one forever. */
    private static final long JOB_SECONDS_MAX = 6 * 3600;

    private static final int UID_DIGITS = 8;

    private Backups() {}

    /** A scheduled backup. The cluster does not own it, so it outlives the cluster. */
    public static MetaStoreBackup scheduled(
            MetaStoreCluster cluster, String name, Instant due, String file) {
        BackupSchedule desired = Objects.requireNonNull(cluster.getSpec().backup(), "spec.backup");
        MetaStoreBackup backup = new MetaStoreBackup();
        backup.setMetadata(
                new ObjectMetaBuilder()
                        .withName(name)
                        .withNamespace(cluster.getMetadata().getNamespace())
                        .withLabels(Names.of(cluster).labels())
                        .addToAnnotations(Names.DUE_ANNOTATION, due.toString())
                        .addToAnnotations(
                                Names.SCHEDULER_ANNOTATION, cluster.getMetadata().getUid())
                        .build());
        backup.setSpec(
                new BackupSpec(
                        cluster.getMetadata().getName(),
                        desired.claimName(),
                        desired.s3(),
                        file,
                        null,
                        BackupKeys.ofSnapshots(cluster)));
        return backup;
    }

    /** The file name; unique unless the user has set it. */
    public static String file(MetaStoreBackup backup) {
        return backup.getSpec().file() != null
                ? backup.getSpec().file()
                : "%s-%s.db"
                        .formatted(
                                backup.getMetadata().getName(),
                                backup.getMetadata().getUid().substring(0, UID_DIGITS));
    }

    public static String jobName(MetaStoreBackup backup) {
        return backup.getMetadata().getName() + "-save";
    }

    public static Job job(MetaStoreBackup backup, MetaStoreCluster cluster, Images images) {
        Names names = Names.of(cluster);
        String ownKey = backup.getSpec().keySecret();
        BackupAccess access =
                BackupAccess.to(backup.getSpec(), file(backup), false)
                        .withKey(ownKey == null ? BackupKeys.ofSnapshots(cluster) : ownKey)
                        .asRoot(names);
        List<String> args = new ArrayList<>(List.of("snapshot", "save", access.address()));
        if (mayOverwrite(backup, cluster)) {
            args.add("--force");
        }
        args.add("--endpoints=" + names.clientUrl());
        Job job =
                ToolJobs.job(
                        metadata(backup, cluster),
                        cluster,
                        images,
                        new Tool(
                                COMPONENT,
                                BackupAccess.joined(args, access.options()),
                                access.variables(),
                                ToolJobs.smallResources(),
                                access.mounts()),
                        JobOverrides.besideMembers(cluster.getSpec().podOrNone()));
        job.getSpec().setActiveDeadlineSeconds(JOB_SECONDS_MAX);
        return job;
    }

    /**
     * A resource that is created again, from Git or from a copy of the namespace, names a file that
     * may be all that is left of a lost cluster. A file gets its name only when it is complete, so
     * a try that has failed is not in the way of the next.
     */
    private static boolean mayOverwrite(MetaStoreBackup backup, MetaStoreCluster cluster) {
        return backup.getSpec().file() == null
                || Boolean.TRUE.equals(backup.getSpec().overwrite())
                || isScheduledBy(backup, cluster);
    }

    /** False for a backup of an earlier cluster with the same name. */
    public static boolean isScheduledBy(MetaStoreBackup backup, MetaStoreCluster cluster) {
        String uid =
                MemberPods.orEmpty(backup.getMetadata().getAnnotations())
                        .get(Names.SCHEDULER_ANNOTATION);
        return uid != null && uid.equals(cluster.getMetadata().getUid());
    }

    private static ObjectMeta metadata(MetaStoreBackup backup, MetaStoreCluster cluster) {
        return new ObjectMetaBuilder()
                .withName(jobName(backup))
                .withNamespace(backup.getMetadata().getNamespace())
                .withLabels(ToolJobs.labels(cluster, COMPONENT))
                .withOwnerReferences(Owner.reference(backup))
                .build();
    }
}
