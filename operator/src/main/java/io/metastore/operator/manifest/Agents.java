package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Deployments for the tools that read the feed of a cluster: the backup agent and the follower. */
final class Agents {
    static final String WORK_DIRECTORY = "--work-dir=/tmp";
    static final List<String> FLAGS =
            List.of("--listen-metrics-url=http://0.0.0.0:" + Ports.METRICS, WORK_DIRECTORY);

    private static final String JAVA_VARIABLE = "_JAVA_OPTIONS";

    /** The image starts every command with the options of a member, which keep more memory free. */
    private static final String JAVA_OPTIONS = "-Xms32m -Xmn16m -XX:MinHeapFreeRatio=10";

    private Agents() {}

    static Deployment deployment(MetaStoreCluster cluster, Images images, String name, Tool tool) {
        PodTemplateSpec pod = ToolJobs.template(cluster, images, tool, overrides(cluster));
        pod.getSpec().setRestartPolicy("Always");
        Container container = pod.getSpec().getContainers().get(0);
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
