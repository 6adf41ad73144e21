package io.metastore.operator.reconcile.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.MemberPods;
import io.metastore.operator.manifest.MemberSettings;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.reconcile.ClusterObjects;
import io.metastore.operator.reconcile.Events;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Brings a pod up to date without a restart if it differs from the template only in flags that its
 * member can change. The member says which these are, and whether the values are valid. All other
 * pods stay outdated, so that the planner restarts them.
 */
@ApplicationScoped
public class PodSettings {
    static final String PRIORITY = "leader-priority";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final KubernetesClient client;
    private final MemberCalls calls;
    private final Events events;

    PodSettings(KubernetesClient client, MemberCalls calls, Events events) {
        this.client = client;
        this.calls = calls;
        this.events = events;
    }

    /** Returns whether a pod has changed, which outdates the observation. */
    boolean update(MetaStoreCluster cluster, Observation observation) {
        String wanted = observation.state().desired().template();
        if (cluster.getSpec().isPaused()
                || observation.state().pods().stream()
                        .allMatch(pod -> pod.template().equals(wanted))) {
            return false;
        }
        var objects = new ClusterObjects(client, observation.names());
        StatefulSet set = objects.statefulSet().get();
        // The set comes first, so that a pod that is created again has the same settings.
        if (set == null
                || !Observations.template(set.getSpec().getTemplate().getMetadata())
                        .equals(wanted)) {
            return false;
        }
        PodTemplateSpec template = set.getSpec().getTemplate();
        boolean changed = false;
        for (var address : observation.addresses().entrySet()) {
            if (observation.reports().containsKey(address.getKey())) {
                Pod pod = objects.pod(address.getKey()).get();
                changed |= pod != null && update(cluster, pod, template, address.getValue());
            }
        }
        return changed;
    }

    private boolean update(
            MetaStoreCluster cluster, Pod pod, PodTemplateSpec template, MemberAddress address) {
        String digest = Observations.template(template.getMetadata());
        String base = template.getMetadata().getAnnotations().get(Names.BASE_ANNOTATION);
        Map<String, String> flags = MemberPods.flags(pod.getSpec());
        if (Observations.template(pod.getMetadata()).equals(digest)
                || base == null
                || !base.equals(pod.getMetadata().getAnnotations().get(Names.BASE_ANNOTATION))
                // With a file of the user, the member does not read ours.
                || flags.containsKey("override-file")) {
            return false;
        }
        Map<String, String> values = differences(flags, MemberPods.flags(template.getSpec()));
        // It changes with spec.standby, and only the first start of a cluster uses it.
        values.remove("initial-cluster-token");
        if (!cluster.getSpec().leaderZonesOrEmpty().isEmpty()) {
            values.compute(PRIORITY, (name, option) -> overrides(pod).get(name));
        }
        if (!calls.acceptsOverrides(address, values)) {
            return false;
        }
        write(client, pod, values, Map.of(Names.TEMPLATE_ANNOTATION, digest));
        String text =
                "change the settings of pod %s without a restart"
                        .formatted(pod.getMetadata().getName());
        events.tell(cluster, "SettingsChanged", text, false);
        return true;
    }

    /** The empty value of a flag that is gone stands for its default. */
    private static Map<String, String> differences(
            Map<String, String> present, Map<String, String> wanted) {
        Map<String, String> values = new TreeMap<>();
        present.keySet().forEach(name -> values.put(name, ""));
        values.putAll(wanted);
        values.entrySet().removeAll(present.entrySet());
        return values;
    }

    /** What the override file of a pod has. Text that is no JSON counts as empty. */
    static Map<String, String> overrides(Pod pod) {
        Map<String, String> values = new TreeMap<>();
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String text = annotations.getOrDefault(MemberSettings.OVERRIDES_ANNOTATION, "");
        try {
            JSON.readTree(text)
                    .properties()
                    .forEach(each -> values.put(each.getKey(), each.getValue().asText()));
            return values;
        } catch (JsonProcessingException notOurs) {
            return values;
        }
    }

    /** With the UID, the patch fails for a newer pod of the same name. */
    static void write(
            KubernetesClient client,
            Pod pod,
            Map<String, String> overrides,
            Map<String, String> others) {
        Map<String, String> annotations = new HashMap<>(others);
        annotations.put(
                MemberSettings.OVERRIDES_ANNOTATION, JSON.valueToTree(overrides).toString());
        var metadata = Map.of("uid", pod.getMetadata().getUid(), "annotations", annotations);
        String patch = JSON.valueToTree(Map.of("metadata", metadata)).toString();
        client.resource(pod).patch(KubernetesSteps.MERGE, patch);
    }
}
