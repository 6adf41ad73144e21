package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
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

    /** On pods: settings in JSON. The kubelet copies them into the member's override file. */
    public static final String OVERRIDES_ANNOTATION = "metastore.io/overrides";

    /** In the digest, because pods of earlier operators have no override file for a priority. */
    private static final String ZONES_ANNOTATION = "metastore.io/leader-zones";

    private static final String VARIABLE = "JDK_JAVA_OPTIONS";
    private static final String USERS_VARIABLE = "USER_" + VARIABLE;
    private static final String OVERRIDES = "overrides";
    private static final String MOUNT = "/etc/metastore/settings";

    private MemberProperties() {}

    /** Adds what differs from the defaults of the specification, and so belongs to the digest. */
    static void addChosen(ClusterSpec spec, PodTemplateSpec pod) {
        if (!spec.repairs()) {
            pod.getMetadata().getAnnotations().put(REPAIR_ANNOTATION, "false");
        }
        if (!spec.leaderZonesOrEmpty().isEmpty()) {
            pod.getMetadata().getAnnotations().put(ZONES_ANNOTATION, "true");
        }
    }

    private static void mountOverrides(PodTemplateSpec pod) {
        var mount = ToolJobs.Mount.annotation(OVERRIDES, MOUNT, OVERRIDES, OVERRIDES_ANNOTATION);
        pod.getSpec().getVolumes().add(mount.volume());
        member(pod).getVolumeMounts().add(ToolJobs.mount(OVERRIDES, MOUNT));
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
        mountOverrides(pod);
        options.add("-Dmetastore.override-file=" + MOUNT + "/" + OVERRIDES);
        set(member(pod), String.join(" ", options));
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
