package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.NodeAffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The job that runs only if a node can take a new member. Its pod asks for all that the pod of a
 * member does, and just prints its version. So the scheduler, the quotas, the driver of volumes and
 * a kubelet give the answer.
 */
public final class TrialJobs {
    /** Also the name of the container. */
    public static final String COMPONENT = "trial";

    /**
     * Kubernetes then deletes the job, so an old result proves nothing, and a failure is retried.
     */
    private static final int KEPT_SECONDS = 120;

    private TrialJobs() {}

    /** The labels of these jobs and of their claims. Their pods have others. */
    public static Map<String, String> selector(MetaStoreCluster cluster) {
        return ToolJobs.labels(cluster, COMPONENT);
    }

    /**
     * For volumes that are provisioned. The pod gets one, which goes with it.
     *
     * @param lost the names of the pods that would be given up
     */
    public static Job withNewVolume(MetaStoreCluster cluster, StatefulSet set, List<String> lost) {
        PodTemplateSpec template = template(set, lost);
        Volume data =
                new VolumeBuilder()
                        .withName(Names.VOLUME)
                        .withNewEphemeral()
                        .withNewVolumeClaimTemplate()
                        .withNewMetadata()
                        .withLabels(selector(cluster))
                        .endMetadata()
                        .withSpec(StatefulSets.claim(cluster, 0).getSpec())
                        .endVolumeClaimTemplate()
                        .endEphemeral()
                        .build();
        template.getSpec().getVolumes().add(data);
        MemberPods.member(template.getSpec())
                .getVolumeMounts()
                .add(ToolJobs.mount(Names.VOLUME, MemberContainer.MOUNT));
        return job(cluster, template);
    }

    /**
     * For volumes that an administrator has made. A claim could use up the last one for good, so
     * the pod only has to run where one is free.
     *
     * @param places the nodes of the free volumes; empty if any node will do
     */
    public static Job besideFreeVolume(
            MetaStoreCluster cluster,
            StatefulSet set,
            List<String> lost,
            List<NodeSelectorTerm> places) {
        PodTemplateSpec template = template(set, lost);
        if (!places.isEmpty()) {
            confine(template.getSpec(), places);
        }
        return job(cluster, template);
    }

    private static void confine(PodSpec pod, List<NodeSelectorTerm> places) {
        Affinity affinity = Objects.requireNonNullElseGet(pod.getAffinity(), Affinity::new);
        var nodes = new NodeAffinityBuilder(affinity.getNodeAffinity());
        NodeSelector own = nodes.buildRequiredDuringSchedulingIgnoredDuringExecution();
        // A node must fit all rules of any one term.
        List<NodeSelectorTerm> terms = new ArrayList<>();
        for (var term :
                own == null ? List.of(new NodeSelectorTerm()) : own.getNodeSelectorTerms()) {
            for (NodeSelectorTerm place : places) {
                terms.add(
                        new NodeSelectorTermBuilder(term)
                                .addAllToMatchExpressions(place.getMatchExpressions())
                                .addAllToMatchFields(place.getMatchFields())
                                .build());
            }
        }
        affinity.setNodeAffinity(
                nodes.withRequiredDuringSchedulingIgnoredDuringExecution(new NodeSelector(terms))
                        .build());
        pod.setAffinity(affinity);
        // Otherwise the members on all other nodes would no longer count.
        pod.getTopologySpreadConstraints().forEach(rule -> rule.setNodeAffinityPolicy("Ignore"));
    }

    /** From the stateful set, because that makes the next pod, whatever is specified by now. */
    private static PodTemplateSpec template(StatefulSet set, List<String> lost) {
        PodTemplateSpec template = new PodTemplateSpecBuilder(set.getSpec().getTemplate()).build();
        PodSpec pod = template.getSpec();
        Container member = MemberPods.member(pod);
        Container trial =
                new ContainerBuilder()
                        .withName(COMPONENT)
                        .withImage(member.getImage())
                        .withArgs("version")
                        .withResources(member.getResources())
                        .withSecurityContext(member.getSecurityContext())
                        .withTerminationMessagePolicy(member.getTerminationMessagePolicy())
                        .withVolumeMounts(ToolJobs.mount(MemberContainer.TEMPORARY, "/tmp"))
                        .build();
        pod.setContainers(List.of(trial));
        pod.setVolumes(new ArrayList<>(List.of(MemberPods.temporary())));
        pod.setRestartPolicy("Never");
        TrialPlacement.adapt(template, set.getMetadata().getName() + "." + COMPONENT, lost);
        return template;
    }

    /** The name depends on the pod, so the result for another pod is never taken for this one. */
    private static Job job(MetaStoreCluster cluster, PodTemplateSpec template) {
        String name = Names.of(cluster).trialJobs() + MemberPods.templateId(template);
        return new JobBuilder()
                .withMetadata(Owner.metadata(cluster, name))
                .editMetadata()
                .withLabels(selector(cluster))
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withTtlSecondsAfterFinished(KEPT_SECONDS)
                .withTemplate(template)
                .endSpec()
                .build();
    }
}
