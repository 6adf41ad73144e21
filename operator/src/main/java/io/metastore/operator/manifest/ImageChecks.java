package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.List;

/** The job that succeeds only if the specified image can run at a level. */
public final class ImageChecks {
    /** The name of the container of the job. */
    public static final String CONTAINER = "image-check";

    /** Ends a job whose image cannot be pulled. */
    private static final long JOB_SECONDS_MAX = 900;

    /** Kubernetes then deletes the job, and an image that is still rejected is checked again. */
    private static final int KEPT_SECONDS = 3600;

    private ImageChecks() {}

    /** The name depends on the pod, so another image, level or pull secret gives another job. */
    public static Job job(MetaStoreCluster cluster, Images images, int level) {
        Names names = Names.of(cluster);
        List<String> args = List.of("version", "--require-level=" + level);
        var tool = new Tool(CONTAINER, args, List.of(), ToolJobs.smallResources(), List.of());
        Job job = ToolJobs.job(names.cluster(), cluster, images, tool);
        job.getMetadata()
                .setName(names.imageJob(MemberPods.templateId(job.getSpec().getTemplate())));
        job.getSpec().setBackoffLimit(0);
        job.getSpec().setActiveDeadlineSeconds(JOB_SECONDS_MAX);
        job.getSpec().setTtlSecondsAfterFinished(KEPT_SECONDS);
        return job;
    }
}
