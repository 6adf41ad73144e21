package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.metastore.operator.api.ClusterSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of members that older programs lack. They are system properties, which a program
 * ignores if it does not know them, whereas it exits at an unknown flag or variable.
 */
public final class MemberProperties {
    /** On pods: whether their members are told to repair themselves. */
    public static final String REPAIR_ANNOTATION = "metastore.io/auto-repair";

    /** On pods: the priority of their members. The kubelet copies it into a file. */
    public static final String PRIORITY_ANNOTATION = "metastore.io/leader-priority";

    private static final String VARIABLE = "JDK_JAVA_OPTIONS";
    private static final String USERS_VARIABLE = "USER_" + VARIABLE;
    private static final String PRIORITY = "priority";
    private static final String MOUNT = "/etc/metastore/leader";

    private MemberProperties() {}

    /** Adds what differs from the defaults of the specification, and so belongs to the digest. */
    static void addChosen(ClusterSpec spec, PodTemplateSpec pod) {
        if (!spec.repairs()) {
            pod.getMetadata().getAnnotations().put(REPAIR_ANNOTATION, "false");
        }
        if (!spec.leaderZonesOrEmpty().isEmpty()) {
            pod.getSpec()
                    .getVolumes()
                    .add(
                            new VolumeBuilder()
                                    .withName(PRIORITY)
                                    .withNewDownwardAPI()
                                    .addNewItem()
                                    .withPath(PRIORITY)
                                    .withNewFieldRef(
                                            "v1",
                                            "metadata.annotations['%s']"
                                                    .formatted(PRIORITY_ANNOTATION))
                                    .endItem()
                                    .endDownwardAPI()
                                    .build());
            member(pod)
                    .getVolumeMounts()
                    .add(new VolumeMountBuilder().withName(PRIORITY).withMountPath(MOUNT).build());
        }
    }

    /**
     * Adds the properties themselves. They are no part of the digest, so a new operator does not
     * restart members for a setting that their program may ignore.
     */
    static void addProperties(ClusterSpec spec, PodTemplateSpec pod) {
        List<String> options = new ArrayList<>();
        if (spec.repairs()) {
            pod.getMetadata().getAnnotations().put(REPAIR_ANNOTATION, "true");
            options.add("-Dmetastore.auto-repair=true");
        }
        if (!spec.leaderZonesOrEmpty().isEmpty()) {
            options.add("-Dmetastore.leader-priority-file=" + MOUNT + "/" + PRIORITY);
        }
        if (!options.isEmpty()) {
            set(member(pod), String.join(" ", options));
        }
    }

    /** Kubernetes expands the reference to the user's own options, wherever they come from. */
    private static void set(Container member, String options) {
        List<EnvVar> env = new ArrayList<>(member.getEnv());
        env.replaceAll(
                given ->
                        given.getName().equals(VARIABLE)
                                ? new EnvVar(USERS_VARIABLE, given.getValue(), given.getValueFrom())
                                : given);
        String users = env.equals(member.getEnv()) ? "" : " $(" + USERS_VARIABLE + ")";
        env.add(new EnvVar(VARIABLE, options + users, null));
        member.setEnv(env);
    }

    private static Container member(PodTemplateSpec pod) {
        return pod.getSpec().getContainers().get(0);
    }
}
