package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.PodOverrides;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Jobs that run a command-line tool from the members' image for a cluster. */
final class ToolJobs {
    /** The tools write atomically, so retries are safe. */
    private static final int TRIES_AGAIN_MAX = 2;

    private static final Quantity MEMORY = new Quantity("256Mi");

    private ToolJobs() {}

    /** A volume and the path at which it is mounted. */
    record Mount(Volume volume, String path) {
        /** A directory with one file, whose content is an annotation of the pod. */
        static Mount annotation(String name, String path, String file, String annotation) {
            var volume = new VolumeBuilder().withName(name).withNewDownwardAPI();
            String field = "metadata.annotations['%s']".formatted(annotation);
            volume.addNewItem().withPath(file).withNewFieldRef("v1", field).endItem();
            return new Mount(volume.endDownwardAPI().build(), path);
        }

        static Mount claim(String name, String path, String claim, boolean readOnly) {
            return new Mount(
                    new VolumeBuilder()
                            .withName(name)
                            .withNewPersistentVolumeClaim(claim, readOnly)
                            .build(),
                    path);
        }
    }

    /**
     * The command to run.
     *
     * @param component component label of the pods, and name of their container
     */
    record Tool(
            String component,
            List<String> args,
            List<EnvVar> variables,
            @Nullable ResourceRequirements resources,
            List<Mount> mounts) {}

    static Map<String, String> labels(MetaStoreCluster cluster, String component) {
        Map<String, String> labels = new TreeMap<>(Names.of(cluster).labels());
        labels.put(Names.COMPONENT_LABEL, component);
        return labels;
    }

    /** A flag, or none without a value. */
    static List<String> flag(String name, @Nullable Object value) {
        return value == null ? List.of() : List.of("--%s=%s".formatted(name, value));
    }

    /** For tools that hold no data in memory. Backups are streamed. */
    static ResourceRequirements smallResources() {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity("100m"))
                .addToRequests("memory", MEMORY)
                .addToLimits("memory", MEMORY)
                .build();
    }

    /** A job that runs beside the members of a cluster, which owns it. */
    static Job job(String name, MetaStoreCluster cluster, Images images, Tool tool) {
        return job(Owner.metadata(cluster, name), cluster, images, tool, Agents.overrides(cluster));
    }

    static Job job(
            ObjectMeta metadata,
            MetaStoreCluster cluster,
            Images images,
            Tool tool,
            JobOverrides overrides) {
        return new JobBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withBackoffLimit(TRIES_AGAIN_MAX)
                .withTemplate(template(cluster, images, tool, overrides))
                .endSpec()
                .build();
    }

    static PodTemplateSpec template(
            MetaStoreCluster cluster, Images images, Tool tool, JobOverrides overrides) {
        PodOverrides pod = cluster.getSpec().podOrNone();
        Map<String, String> labels = new TreeMap<>(overrides.labels());
        labels.putAll(labels(cluster, tool.component()));
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(new TreeMap<>(MemberPods.orEmpty(pod.annotations())))
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy("Never")
                .withServiceAccountName(pod.serviceAccountName())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withSecurityContext(MemberPods.security(pod))
                .withImagePullSecrets(pod.imagePullSecrets())
                .withNodeSelector(pod.nodeSelector())
                .withAffinity(overrides.affinity())
                .withTolerations(pod.tolerations())
                .withPriorityClassName(pod.priorityClassName())
                .withContainers(container(images.of(cluster.getSpec()), tool, overrides))
                .withVolumes(volumes(tool))
                .endSpec()
                .build();
    }

    private static List<Volume> volumes(Tool tool) {
        List<Volume> volumes = new ArrayList<>();
        volumes.add(MemberPods.temporary());
        tool.mounts().forEach(mount -> volumes.add(mount.volume()));
        return volumes;
    }

    private static Container container(String image, Tool tool, JobOverrides overrides) {
        Map<String, EnvVar> env = new LinkedHashMap<>();
        overrides.env().forEach(variable -> env.put(variable.getName(), variable));
        tool.variables().forEach(variable -> env.put(variable.getName(), variable));
        List<VolumeMount> mounts = new ArrayList<>();
        tool.mounts().forEach(mount -> mounts.add(mount(mount.volume().getName(), mount.path())));
        mounts.add(mount(MemberContainer.TEMPORARY, "/tmp"));
        return new ContainerBuilder()
                .withName(tool.component())
                .withImage(image)
                .withArgs(tool.args())
                .withEnv(List.copyOf(env.values()))
                .withResources(tool.resources())
                .withSecurityContext(MemberContainer.security())
                // The pod's status, which the operator reads, then contains the reason for a
                // failure.
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(mounts)
                .build();
    }

    static VolumeMount mount(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }
}
