package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.metastore.api.TenantFacts;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import io.metastore.operator.manifest.ToolJobs.Mount;
import io.metastore.operator.manifest.ToolJobs.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The job that runs {@code metastore tenant move}. A tenant has at most one. */
public final class MoveJobs {
    /** On the job: its {@link Action}. */
    public static final String ACTION_ANNOTATION = "metastore.io/move";

    /** On the job: the generation of the tenant for which it was started. */
    public static final String GENERATION_ANNOTATION = "metastore.io/generation";

    private static final String POOL_ANNOTATION = "metastore.io/pool-file";
    private static final String DIRECTORY = "/etc/metastore/pool";
    private static final String FILE = "pool.yaml";

    /** Has only the two clusters, so that no other one can hold the move up. */
    private static final String POOL =
            """
            clusters:
              "%s":
                endpoints: %s
              "%s":
                endpoints: %s
            """;

    /** The first call also loads the program, which takes long on a busy node. */
    private static final List<String> PATIENCE =
            List.of("--dial-timeout=15s", "--command-timeout=15s");

    /** What the command is to do. */
    public enum Action {
        MOVE,
        ABORT,
        ABORT_WITHOUT_TARGET
    }

    private MoveJobs() {}

    public static String name(MetaStoreTenant tenant) {
        return "move-" + TenantAddress.label(tenant);
    }

    /**
     * The job for the move in the tenant's status.
     *
     * @param cluster gives it the image and the administrator's certificate, which the whole pool
     *     accepts
     */
    public static Job of(
            MetaStoreTenant tenant, MetaStoreCluster cluster, Images images, Action action) {
        Names names = Names.of(cluster);
        String to = Objects.requireNonNull(tenant.statusOrNone().movingTo());
        List<String> args = new ArrayList<>(List.of("tenant", "move", tenant.nameInCluster()));
        args.add("--pool=" + DIRECTORY + "/" + FILE);
        args.addAll(List.of("--await-address", Agents.WORK_DIRECTORY));
        args.addAll(
                switch (action) {
                    case MOVE -> List.of("--to=" + to);
                    case ABORT -> List.of("--abort");
                    case ABORT_WITHOUT_TARGET -> List.of("--abort", "--target-gone");
                });
        args.addAll(PATIENCE);
        if (cluster.getSpec().tenantsOrDefault().overcommits()) {
            args.add("--overcommit");
        }
        var mount = Mount.annotation("pool", DIRECTORY, FILE, POOL_ANNOTATION);
        BackupAccess access =
                new BackupAccess("", List.of(), List.of(), List.of(mount)).asRoot(names);
        Tool tool = Agents.tool(cluster, "move", args, access, null);
        Job job = ToolJobs.job(name(tenant), cluster, images, tool);
        String generation = String.valueOf(tenant.getMetadata().getGeneration());
        var notes = Map.of(ACTION_ANNOTATION, action.name(), GENERATION_ANNOTATION, generation);
        job.getMetadata().setAnnotations(notes);
        // After a failure, the operator decides whether to go on or back.
        job.getSpec().setBackoffLimit(0);
        PodTemplateSpec pod = job.getSpec().getTemplate();
        String pool = POOL.formatted(tenant.home(), url(names, tenant.home()), to, url(names, to));
        pod.getMetadata().getAnnotations().put(POOL_ANNOTATION, pool);

        long bytes = TenantFacts.moveBytes(Agents.snapshotBytesMax(StandIns.of(tenant, null)));
        var _ = Agents.requestDisk(pod.getSpec().getContainers().get(0), bytes);
        return job;
    }

    private static String url(Names beside, String cluster) {
        return new Names(beside.namespace(), cluster, true).clientUrl();
    }
}
