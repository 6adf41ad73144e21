package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ImageChecks;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.MemberPods;
import io.metastore.operator.member.ReleasedWords;
import io.metastore.operator.plan.ImageVerdict;
import io.metastore.operator.plan.ImageVerdict.Stage;
import io.metastore.operator.reconcile.JobState;
import io.metastore.operator.reconcile.JobTroubles;
import java.util.List;
import java.util.Optional;

/**
 * Keeps an image from the members until it is known to run at the level of the cluster: because a
 * member runs it, because the status says so, or because a job has tried it. Only reads. Any
 * thread.
 */
final class ImageGate {
    private final KubernetesClient client;
    private final Images images;
    private final JobTroubles troubles;

    ImageGate(KubernetesClient client, Images images) {
        this.client = client;
        this.images = images;
        this.troubles = new JobTroubles(client);
    }

    /**
     * @param fleet the template of the stateful set
     * @param capable the pods whose members have just said that they can run at this level
     */
    ImageChoice choose(
            MetaStoreCluster cluster,
            int level,
            Optional<PodTemplateSpec> fleet,
            List<Pod> capable,
            ImageQueue queue) {
        String wanted = images.of(cluster.getSpec());
        String template = MemberPods.templateId(cluster, images);
        var accepted =
                new ImageChoice(
                        wanted, template, new ImageVerdict(Stage.Accepted, ""), Optional.empty());
        if (level == 0 || anyHas(capable, template)) {
            return accepted;
        }
        var present = remembered(cluster, level).or(() -> running(fleet, capable)).orElse(wanted);
        if (present.equals(wanted)) {
            return accepted;
        }
        // The other changes of the pods wait too, because they may be meant for the new program.
        String held =
                fleet.filter(pods -> MemberPods.image(pods.getSpec()).equals(present))
                        .map(pods -> Observations.template(pods.getMetadata()))
                        .orElseGet(() -> MemberPods.templateId(cluster, images.pinnedTo(present)));
        Optional<String> ahead = queue.ahead(cluster, wanted);
        if (ahead.isPresent()) {
            String text =
                    "image %s waits until cluster %s is ready with it; set spec.version to go first";
            // The user has not asked for the image, so other changes are not meant for it.
            return new ImageChoice(
                    present,
                    MemberPods.templateId(cluster, images.pinnedTo(present)),
                    new ImageVerdict(Stage.Queued, text.formatted(wanted, ahead.get())),
                    Optional.empty());
        }
        Job check = ImageChecks.job(cluster, images, level);
        Optional<Job> job = Optional.ofNullable(client.resource(check).get());
        if (job.map(JobState::of).filter(JobState.COMPLETE::equals).isPresent()) {
            return accepted;
        }

        Optional<Job> toCreate = job.isEmpty() ? Optional.of(check) : Optional.empty();
        return new ImageChoice(present, held, verdict(job, wanted, level), toCreate);
    }

    /** An image that was accepted at a lower level proves nothing. */
    private static Optional<String> remembered(MetaStoreCluster cluster, int level) {
        return Optional.ofNullable(cluster.getStatus())
                .filter(status -> Integer.valueOf(level).equals(status.level()))
                .map(ClusterStatus::image);
    }

    /** Prefers the name in the template, because admission webhooks rewrite those in pods. */
    private static Optional<String> running(Optional<PodTemplateSpec> fleet, List<Pod> capable) {
        return fleet.filter(pods -> anyHas(capable, Observations.template(pods.getMetadata())))
                .map(PodTemplateSpec::getSpec)
                .or(() -> capable.stream().findFirst().map(Pod::getSpec))
                .map(MemberPods::image);
    }

    private static boolean anyHas(List<Pod> pods, String template) {
        return pods.stream()
                .anyMatch(pod -> Observations.template(pod.getMetadata()).equals(template));
    }

    private ImageVerdict verdict(Optional<Job> job, String image, int level) {
        if (job.map(JobState::of).filter(JobState.FAILED::equals).isEmpty()) {
            Optional<String> cause = job.flatMap(troubles::obstacle);
            String obstacle = cause.map(text -> "; the job cannot start: " + text).orElse("");
            return new ImageVerdict(
                    Stage.Checking,
                    "checking whether image %s can run at level %d%s"
                            .formatted(image, level, obstacle));
        }
        String words = troubles.lastWords(job.get());
        boolean withoutLevels = ReleasedWords.lacksFlag(words, ImageChecks.FLAG);
        String why = withoutLevels ? "its program runs only at level 0" : words;
        return new ImageVerdict(
                Stage.Rejected,
                ("image %s is rejected for this cluster of level %d: %s. The members keep their"
                                + " image and settings. Specify another image, or delete job %s to"
                                + " check again")
                        .formatted(image, level, why, job.get().getMetadata().getName()));
    }
}
