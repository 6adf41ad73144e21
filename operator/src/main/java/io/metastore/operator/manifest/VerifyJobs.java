package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.ContinuousBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The job that replays a continuous backup. It needs nothing of the cluster. */
public final class VerifyJobs {
    /** Also ends a job that cannot start. */
    public static final Duration DURATION_MAX = Duration.ofHours(12);

    private VerifyJobs() {}

    /** Its annotation {@link Names#TEMPLATE_ANNOTATION} changes with its pod. */
    public static Job job(MetaStoreCluster cluster, Images images) {
        BackupSchedule backup = Objects.requireNonNull(cluster.getSpec().backup());
        ContinuousBackup settings = Objects.requireNonNull(backup.continuous());
        BackupAccess access = BackupAgents.access(cluster);
        List<String> args = List.of("backup", "verify", access.address(), Agents.WORK_DIRECTORY);
        Tool tool = Agents.tool(cluster, "verify", args, access, resources(settings));
        Job job = ToolJobs.job(Names.of(cluster).verifyJob(), cluster, images, tool);
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        Container container = pod.getContainers().get(0);
        // A base, and the state that is made of it.
        Agents.requestDisk(container, 2 * Agents.snapshotBytesMax(cluster));
        container.getVolumeMounts().stream()
                .filter(mount -> !mount.getName().equals(MemberContainer.TEMPORARY))
                .forEach(mount -> mount.setReadOnly(true));
        if (backup.claimName() != null) {
            placeBesideAgent(cluster, pod);
        }
        job.getSpec().setActiveDeadlineSeconds(DURATION_MAX.toSeconds());
        String template = MemberPods.templateId(job.getSpec().getTemplate());
        job.getMetadata().setAnnotations(Map.of(Names.TEMPLATE_ANNOTATION, template));
        return job;
    }

    private static ResourceRequirements resources(ContinuousBackup settings) {
        var usual = new ResourceRequirementsBuilder(ToolJobs.smallResources());
        usual.addToLimits("memory", new Quantity("1Gi"));
        return Objects.requireNonNullElseGet(settings.verifyOrDefault().resources(), usual::build);
    }

    /** Most claims can be mounted on only one node. */
    private static void placeBesideAgent(MetaStoreCluster cluster, PodSpec pod) {
        pod.setAffinity(
                new AffinityBuilder(pod.getAffinity())
                        .withNewPodAffinity()
                        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                        .withTopologyKey("kubernetes.io/hostname")
                        .withNewLabelSelector()
                        .withMatchLabels(BackupAgents.selector(cluster))
                        .endLabelSelector()
                        .endRequiredDuringSchedulingIgnoredDuringExecution()
                        .endPodAffinity()
                        .build());
    }
}
