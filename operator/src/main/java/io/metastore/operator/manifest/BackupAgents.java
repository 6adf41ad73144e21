package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.ContinuousBackup;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The deployment that runs the agent of a continuous backup. */
public final class BackupAgents {
    /** On the agent's pods: the location that they write to. */
    public static final String LOCATION_ANNOTATION = "metastore.io/location";

    private static final String COMPONENT = "backup-agent";
    private static final String JAVA_VARIABLE = "_JAVA_OPTIONS";

    /** The image starts every command with the options of a member, which keep more memory free. */
    private static final String JAVA_OPTIONS = "-Xms32m -Xmn16m -XX:MinHeapFreeRatio=10";

    private BackupAgents() {}

    /** The location as shown to users; empty if the cluster has no continuous backup. */
    public static Optional<String> location(MetaStoreCluster cluster) {
        BackupSchedule backup = cluster.getSpec().backup();
        ContinuousBackup settings = backup == null ? null : backup.continuous();
        return backup == null || settings == null
                ? Optional.empty()
                : Optional.of(backup.location(directory(cluster, settings)));
    }

    private static String directory(MetaStoreCluster cluster, ContinuousBackup settings) {
        return Objects.requireNonNullElse(
                settings.directory(), cluster.getMetadata().getName() + "-continuous");
    }

    /** The labels of the agent's pods. */
    public static Map<String, String> selector(MetaStoreCluster cluster) {
        return ToolJobs.labels(cluster, COMPONENT);
    }

    /** The port on which an agent's pod serves its metrics. The pod may have other containers. */
    public static int port(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> COMPONENT.equals(container.getName()))
                .flatMap(container -> container.getPorts().stream())
                .map(ContainerPort::getContainerPort)
                .findFirst()
                .orElse(Ports.METRICS);
    }

    public static Deployment deployment(MetaStoreCluster cluster, Images images) {
        JobOverrides overrides = JobOverrides.besideMembers(cluster.getSpec().podOrNone());
        PodTemplateSpec pod =
                ToolJobs.template(cluster, images, tool(cluster, overrides), overrides);
        pod.getMetadata()
                .getAnnotations()
                .put(LOCATION_ANNOTATION, location(cluster).orElseThrow());
        pod.getSpec().setRestartPolicy("Always");
        Container container = pod.getSpec().getContainers().get(0);
        container.setPorts(List.of(MemberContainer.port("metrics", Ports.METRICS)));
        container.setLivenessProbe(MemberContainer.probe("/livez", 10, 6));
        container.setReadinessProbe(MemberContainer.probe("/readyz", 2, 3));
        return new DeploymentBuilder()
                .withMetadata(Owner.metadata(cluster, Names.of(cluster).backupAgent()))
                .withNewSpec()
                .withReplicas(1)
                // A rolling update would wait forever for a claim that only one node can mount.
                .withNewStrategy()
                .withType("Recreate")
                .endStrategy()
                .withNewSelector()
                .withMatchLabels(selector(cluster))
                .endSelector()
                .withTemplate(pod)
                .endSpec()
                .build();
    }

    private static Tool tool(MetaStoreCluster cluster, JobOverrides overrides) {
        BackupSchedule backup = Objects.requireNonNull(cluster.getSpec().backup());
        ContinuousBackup settings = Objects.requireNonNull(backup.continuous());
        Names names = Names.of(cluster);
        BackupAccess access =
                BackupAccess.to(backup, directory(cluster, settings), false)
                        .withKey(settings.keySecret())
                        .asRoot(names);
        List<String> args = new ArrayList<>(List.of("backup", "run", access.address()));
        // Unlike a list of the members, the service stays the same when the cluster is scaled.
        args.add("--endpoints=" + names.clientUrl());
        args.add("--listen-metrics-url=http://0.0.0.0:" + Ports.METRICS);
        args.add("--work-dir=/tmp");
        args.addAll(ToolJobs.flag("interval", settings.interval()));
        args.addAll(ToolJobs.flag("base-every", settings.baseEvery()));
        args.addAll(ToolJobs.flag("keep", settings.keep()));
        args.addAll(access.options());
        return new Tool(
                COMPONENT,
                args,
                BackupAccess.joined(access.variables(), List.of(javaOptions(overrides))),
                resources(settings.resources()),
                access.mounts());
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
