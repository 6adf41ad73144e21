package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Deployments for the tools that read the feed of a cluster: the backup agent and the follower. */
final class Agents {
    static final String WORK_DIRECTORY = "--work-dir=/tmp";
    static final List<String> FLAGS =
            List.of("--listen-metrics-url=http://0.0.0.0:" + Ports.METRICS, WORK_DIRECTORY);

    private static final String JAVA_VARIABLE = "_JAVA_OPTIONS";

    /** The image starts every command with the options of a member, which keep more memory free. */
    private static final String JAVA_OPTIONS = "-Xms32m -Xmn16m -XX:MinHeapFreeRatio=10";

    private static final String DISK = "ephemeral-storage";
    private static final long QUOTA_BYTES = 2L << 30;
    private static final long SPOOL_BYTES = 8L << 30;

    private Agents() {}

    static Deployment deployment(MetaStoreCluster cluster, Images images, String name, Tool tool) {
        PodTemplateSpec pod = ToolJobs.template(cluster, images, tool, overrides(cluster));
        pod.getSpec().setRestartPolicy("Always");
        Container container = pod.getSpec().getContainers().get(0);
        // Not the observed size: a new request replaces the pod by one that may fit on no node.
        // The emptyDir may grow beyond the request.
        long snapshot = quotaBytes(cluster);
        long disk = requestDisk(container, snapshot + SPOOL_BYTES);
        // A spool that outgrows the disk gets the pod evicted. Little disk means little data.
        container.getArgs().add("--spool-bytes=" + Math.max(disk - snapshot, disk / 4));
        container.setPorts(List.of(MemberContainer.port("metrics", Ports.METRICS)));
        container.setLivenessProbe(MemberContainer.probe("/livez", 10, 6));
        container.setReadinessProbe(MemberContainer.probe("/readyz", 2, 3));
        return new DeploymentBuilder()
                .withMetadata(Owner.metadata(cluster, name))
                .withNewSpec()
                .withReplicas(1)
                // A rolling update would wait forever for a claim that only one node can mount.
                .withNewStrategy()
                .withType("Recreate")
                .endStrategy()
                .withNewSelector()
                .withMatchLabels(ToolJobs.labels(cluster, tool.component()))
                .endSelector()
                .withTemplate(pod)
                .endSpec()
                .build();
    }

    private static long quotaBytes(MetaStoreCluster cluster) {
        String quota = cluster.getSpec().quota();
        return quota == null ? QUOTA_BYTES : MemberContainer.bytes(quota);
    }

    /** What a job needs for a snapshot. */
    static long snapshotBytesMax(MetaStoreCluster cluster) {
        long observed =
                Optional.ofNullable(cluster.getStatus())
                        .map(ClusterStatus::snapshotBytes)
                        .orElse(0L);
        return Math.max(observed, quotaBytes(cluster));
    }

    /**
     * Requests room for the emptyDir unless the user has, because pods that exceed their request
     * are evicted first.
     *
     * @return how many bytes the container may use
     */
    static long requestDisk(Container container, long bytes) {
        ResourceRequirements given = container.getResources();
        Quantity chosen = given.getLimits().getOrDefault(DISK, given.getRequests().get(DISK));
        if (chosen != null && Quantity.getAmountInBytes(chosen).signum() > 0) {
            return Quantity.getAmountInBytes(chosen).longValue();
        }
        if (chosen == null) {
            container.setResources(
                    new ResourceRequirementsBuilder(given)
                            .addToRequests(DISK, new Quantity((bytes >> 20) + "Mi"))
                            .build());
        }
        return bytes;
    }

    static Tool tool(
            MetaStoreCluster cluster,
            String component,
            List<String> args,
            BackupAccess access,
            @Nullable ResourceRequirements resources) {
        return new Tool(
                component,
                BackupAccess.joined(args, access.options()),
                BackupAccess.joined(access.variables(), List.of(javaOptions(overrides(cluster)))),
                resources(resources),
                access.mounts());
    }

    static JobOverrides overrides(MetaStoreCluster cluster) {
        return JobOverrides.besideMembers(cluster.getSpec().podOrNone());
    }

    /** Keeps the user's system properties, and a value that comes from elsewhere. */
    private static EnvVar javaOptions(JobOverrides overrides) {
        EnvVar given =
                overrides.env().stream()
                        .filter(variable -> JAVA_VARIABLE.equals(variable.getName()))
                        .reduce(new EnvVar(), (first, last) -> last);
        if (given.getValueFrom() != null) {
            return given;
        }
        String properties = Objects.requireNonNullElse(given.getValue(), "");
        return new EnvVar(JAVA_VARIABLE, (JAVA_OPTIONS + " " + properties).strip(), null);
    }

    private static ResourceRequirements resources(@Nullable ResourceRequirements given) {
        return given != null
                ? given
                : new ResourceRequirementsBuilder(ToolJobs.smallResources())
                        .addToLimits("memory", new Quantity("512Mi"))
                        .build();
    }
}
