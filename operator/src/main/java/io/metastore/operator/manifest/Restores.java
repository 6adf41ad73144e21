package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.RestoreSource;
import io.metastore.operator.manifest.ToolJobs.Mount;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The job that restores a backup to the volume of the first member. */
public final class Restores {
    private static final Pattern IMAGE_OF_0_7 =
            Pattern.compile(".*:v?0\\.7\\.[^/:]+(:\\p{XDigit}+)?");

    /** A second restore lands above the first, unless the cluster has written faster than this. */
    private static final long REVISIONS_PER_SECOND = 10_000;

    private Restores() {}

    public static Job job(MetaStoreCluster cluster, Images images) {
        Names names = Names.of(cluster);
        RestoreSource source = Objects.requireNonNull(cluster.getSpec().restore(), "spec.restore");
        BackupAccess access =
                BackupAccess.to(source, String.valueOf(source.file()), true)
                        .withKey(source.keySecret());
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "snapshot",
                                "restore",
                                access.address(),
                                "--data-dir=" + MemberContainer.DATA_DIRECTORY,
                                "--storage="
                                        + cluster.getSpec().storageOrDefault().engineOrDefault(),
                                "--name=" + names.pod(0),
                                "--initial-cluster=%s=%s".formatted(names.pod(0), names.peerUrl(0)),
                                "--initial-advertise-peer-urls=" + names.peerUrl(0),
                                "--initial-cluster-token=" + names.token()));
        args.addAll(ToolJobs.flag("to-time", source.toTime()));
        args.addAll(ToolJobs.flag("to-revision", source.toRevision()));
        args.addAll(ToolJobs.flag("timeline", source.timeline()));
        args.addAll(raise(cluster, source, images.of(cluster.getSpec())));
        Mount data = Mount.claim(Names.VOLUME, MemberContainer.MOUNT, names.claim(0), false);
        return ToolJobs.job(
                Owner.metadata(cluster, names.restoreJob()),
                cluster,
                images,
                new Tool(
                        "restore",
                        BackupAccess.joined(args, access.options()),
                        access.variables(),
                        cluster.getSpec().resources(),
                        BackupAccess.joined(List.of(data), access.mounts())),
                JobOverrides.asFirstMember(cluster.getSpec().podOrNone()));
    }

    /**
     * 0.7.0 repeats revisions after the restore of a snapshot, unless it is asked not to. Only the
     * name tells a snapshot from a directory, which must not get these flags.
     */
    private static List<String> raise(
            MetaStoreCluster cluster, RestoreSource source, String image) {
        if (!IMAGE_OF_0_7.matcher(image).matches()
                || !String.valueOf(source.file()).endsWith(".db")) {
            return List.of();
        }
        long created = Instant.parse(cluster.getMetadata().getCreationTimestamp()).getEpochSecond();
        return List.of("--bump-revision=" + created * REVISIONS_PER_SECOND, "--mark-compacted");
    }
}
