package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.List;

/**
 * The job that succeeds only if the location of a continuous backup has one. It changes nothing.
 */
public final class ListJobs {
    /** Kubernetes then deletes the job, so a failure is retried. */
    private static final int KEPT_SECONDS = 120;

    private ListJobs() {}

    /** The name depends on the pod and the owner, so no result counts for another one. */
    public static Job job(MetaStoreCluster cluster, Images images) {
        BackupAccess access = BackupAgents.access(cluster);
        List<String> args = List.of("backup", "list", access.address());
        Tool tool = Agents.tool(cluster, "list", args, access, null);
        Names names = Names.of(cluster);
        Job job = ToolJobs.job(names.cluster(), cluster, images, tool);
        String pod = MemberPods.templateId(job.getSpec().getTemplate());
        job.getMetadata().setName(names.listJob((pod + cluster.getMetadata().getUid()).hashCode()));
        job.getSpec().setBackoffLimit(0);
        job.getSpec().setTtlSecondsAfterFinished(KEPT_SECONDS);
        return job;
    }
}
