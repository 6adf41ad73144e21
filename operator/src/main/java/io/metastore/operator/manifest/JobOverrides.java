package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.metastore.operator.api.PodOverrides;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parts of {@code spec.pod} that a job cannot take over as they are. */
record JobOverrides(Map<String, String> labels, @Nullable Affinity affinity, List<EnvVar> env) {
    private static final Pattern JAVA_VARIABLE = Pattern.compile(".*JAVA_(TOOL_)?OPTIONS");

    /** Quotes keep spaces inside an option. */
    private static final Pattern JAVA_OPTION =
            Pattern.compile("(?:[^\\s\"']++|\"[^\"]*\"|'[^']*')++");

    /**
     * For a job that uses the volume of the first member before that member exists. The first pod
     * decides where a volume is, so the job must run where the member can.
     */
    static JobOverrides asFirstMember(PodOverrides pod) {
        Affinity affinity =
                pod.affinity() == null ? null : new AffinityBuilder(pod.affinity()).build();
        if (affinity != null && affinity.getPodAffinity() != null) {
            affinity.getPodAffinity()
                    .getRequiredDuringSchedulingIgnoredDuringExecution()
                    .removeIf(JobOverrides::selectsMembers);
        }
        return new JobOverrides(labels(pod), affinity, env(pod));
    }

    /**
     * For a job that runs while the members do. The rules that keep members apart must not keep it
     * from their nodes, and their heap does not fit into its memory.
     */
    static JobOverrides besideMembers(PodOverrides pod) {
        Affinity affinity = pod.affinity();
        Map<String, String> labels = labels(pod);
        if (affinity != null && affinity.getPodAntiAffinity() != null) {
            for (PodAffinityTerm term :
                    affinity.getPodAntiAffinity()
                            .getRequiredDuringSchedulingIgnoredDuringExecution()) {
                labels.keySet().removeIf(label -> mentions(term.getLabelSelector(), label));
            }
        }
        var nodes = affinity == null ? null : affinity.getNodeAffinity();
        Affinity own = nodes == null ? null : new AffinityBuilder().withNodeAffinity(nodes).build();
        List<EnvVar> env = env(pod).stream().map(JobOverrides::withSystemPropertiesOnly).toList();
        return new JobOverrides(labels, own, env);
    }

    private static Map<String, String> labels(PodOverrides pod) {
        return new TreeMap<>(MemberPods.orEmpty(pod.labels()));
    }

    private static List<EnvVar> env(PodOverrides pod) {
        return MemberContainer.userEnv(pod).stream().filter(v -> !namesContainer(v)).toList();
    }

    /** The container of the members does not exist in a job. */
    private static boolean namesContainer(EnvVar variable) {
        EnvVarSource source = variable.getValueFrom();
        return source != null
                && source.getResourceFieldRef() != null
                && MemberContainer.NAME.equals(source.getResourceFieldRef().getContainerName());
    }

    private static EnvVar withSystemPropertiesOnly(EnvVar variable) {
        if (variable.getValue() == null || !JAVA_VARIABLE.matcher(variable.getName()).matches()) {
            return variable;
        }
        var options = JAVA_OPTION.matcher(variable.getValue()).results().map(MatchResult::group);
        String properties =
                options.filter(option -> option.replaceFirst("^[\"']", "").startsWith("-D"))
                        .collect(Collectors.joining(" "));
        return new EnvVar(variable.getName(), properties, null);
    }

    private static boolean selectsMembers(PodAffinityTerm term) {
        LabelSelector selector = term.getLabelSelector();
        return selector != null
                && (Names.MEMBER_COMPONENT.equals(
                                selector.getMatchLabels().get(Names.COMPONENT_LABEL))
                        || selector.getMatchExpressions().stream()
                                .filter(rule -> Names.COMPONENT_LABEL.equals(rule.getKey()))
                                .anyMatch(
                                        rule -> rule.getValues().contains(Names.MEMBER_COMPONENT)));
    }

    private static boolean mentions(@Nullable LabelSelector selector, String label) {
        return selector != null
                && (selector.getMatchLabels().containsKey(label)
                        || selector.getMatchExpressions().stream()
                                .anyMatch(rule -> label.equals(rule.getKey())));
    }
}
