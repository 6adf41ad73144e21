package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the scheduler treat the pod of a trial as it will treat the successor of a lost member.
 *
 * <p>Say that three members must be in three zones, and the node in zone A is dead. The successor
 * fits only in A, but the old pod still counts there. So a plain copy of the rules would give the
 * wrong answer, and they change in three ways:
 *
 * <ol>
 *   <li>No rule of the trial counts the lost pods.
 *   <li>The anti-affinity of a lost pod also repels others. The trial has another value for each
 *       label that it selects, and for the component, so that nothing takes the trial for a member.
 *   <li>A spread constraint counts a new pod only if it selects that pod. Otherwise the trial would
 *       fit beside the member in zone B. So the constraints select the other value too.
 * </ol>
 */
final class TrialPlacement {
    private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";
    private static final String IN = "In";

    private TrialPlacement() {}

    /**
     * Changes a copy of the members' template.
     *
     * @param otherValue a value for labels that no other pod has
     * @param lost the names of the pods that would be given up
     */
    static void adapt(PodTemplateSpec template, String otherValue, List<String> lost) {
        PodSpec pod = template.getSpec();
        Map<String, String> member = template.getMetadata().getLabels();
        Map<String, String> own = new TreeMap<>(member);
        own.put(Names.COMPONENT_LABEL, otherValue);
        for (PodAffinityTerm term : repelling(pod)) {
            rules(term.getLabelSelector(), term.getMatchLabelKeys(), member)
                    .forEach(rule -> own.replace(rule.getKey(), otherValue));
        }
        template.getMetadata().setLabels(own);

        for (var term : Stream.concat(repelling(pod).stream(), attracting(pod).stream()).toList()) {
            if (term.getLabelSelector() != null) {
                var rules = rules(term.getLabelSelector(), term.getMatchLabelKeys(), member);
                term.setLabelSelector(without(lost, rules));
                term.setMatchLabelKeys(List.of());
            }
        }
        for (var spread : pod.getTopologySpreadConstraints()) {
            if (spread.getLabelSelector() != null) {
                var rules = rules(spread.getLabelSelector(), spread.getMatchLabelKeys(), member);
                rules.replaceAll(rule -> alsoSelecting(own, rule, member));
                spread.setLabelSelector(without(lost, rules));
                spread.setMatchLabelKeys(List.of());
            }
        }
    }

    private static List<PodAffinityTerm> repelling(PodSpec pod) {
        return Optional.ofNullable(pod.getAffinity())
                .map(Affinity::getPodAntiAffinity)
                .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .orElse(List.of());
    }

    private static List<PodAffinityTerm> attracting(PodSpec pod) {
        return Optional.ofNullable(pod.getAffinity())
                .map(Affinity::getPodAffinity)
                .map(PodAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .orElse(List.of());
    }

    /** All that a selector of a member demands, as expressions. */
    private static List<LabelSelectorRequirement> rules(
            @Nullable LabelSelector selector, List<String> ownKeys, Map<String, String> member) {
        List<LabelSelectorRequirement> rules = new ArrayList<>();
        if (selector != null) {
            Map<String, String> exact = new TreeMap<>(selector.getMatchLabels());
            ownKeys.stream()
                    .filter(member::containsKey)
                    .forEach(key -> exact.put(key, member.get(key)));
            exact.forEach(
                    (key, value) ->
                            rules.add(new LabelSelectorRequirement(key, IN, List.of(value))));
            rules.addAll(selector.getMatchExpressions());
        }
        return rules;
    }

    private static LabelSelectorRequirement alsoSelecting(
            Map<String, String> own, LabelSelectorRequirement rule, Map<String, String> member) {
        String value = own.get(rule.getKey());
        boolean due =
                value != null
                        && IN.equals(rule.getOperator())
                        && rule.getValues().contains(member.get(rule.getKey()))
                        && !rule.getValues().contains(value);
        return due ? rule.edit().addToValues(value).build() : rule;
    }

    private static LabelSelector without(List<String> lost, List<LabelSelectorRequirement> rules) {
        var others = new LabelSelectorRequirement(POD_NAME_LABEL, "NotIn", lost);
        return new LabelSelector(
                Stream.concat(rules.stream(), Stream.of(others)).toList(), Map.of());
    }
}
