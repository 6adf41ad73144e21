package io.metastore.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.operator.reconcile.cluster.ReconcilerFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the status says about a restore that does not succeed. */
final class JobTroublesTest extends ReconcilerFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {conditions: [{type: PodScheduled, status: 'False', message: no node fits}]} | no node fits
                    {containerStatuses: [{state: {waiting: {reason: ErrImagePull, message: no such tag}}}]} | no such tag
                    {containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]} | claim not found
                    """)
    void a_restore_whose_pod_cannot_start_says_why(String status, String cause) {
        beginRestore();
        warn(createPodOfRestore("{phase: Pending, " + status.substring(1)), "claim not found");

        reconcile();

        assertThat(cluster.getStatus().step()).contains("cannot start", cause);
    }

    @Test
    void a_restore_whose_pod_is_rejected_says_why_until_it_runs() {
        warn(beginRestore(), "runAsUser: must be in the ranges");

        reconcile();
        assertThat(cluster.getStatus().step()).contains("runAsUser: must be in the ranges");

        createPodOfRestore("{phase: Running}");
        reconcile();
        assertThat(cluster.getStatus().step()).isEqualTo("the backup is being restored");
    }

    @Test
    void a_failed_restore_shows_the_error_of_the_tool_but_not_its_java_options() {
        fail(beginRestore());
        createPodOfRestore(
                """
                {phase: Failed, containerStatuses: [{state: {terminated:
                  {message: "Picked up _JAVA_OPTIONS: -Dpassword=hush\\n  -Dother=hush\\nno such object"}}}]}
                """);

        reconcile();

        assertThat(cluster.getStatus().step()).contains("no such object").doesNotContain("hush");
    }

    @Test
    void a_job_whose_pod_was_evicted_shows_the_reason_of_the_kubelet() {
        fail(beginRestore());
        createPodOfRestore(
                """
                {phase: Failed, reason: Evicted, message: 'low on ephemeral-storage ',
                 containerStatuses: [{state: {terminated: {message: loaded 1 MB}}}]}
                """);

        reconcile();

        assertThat(cluster.getStatus().step())
                .contains("pod demo-restore-x was evicted (low on ephemeral-storage)");
    }

    @Test
    void a_long_output_is_shown_from_its_first_error_or_from_the_start_of_a_line() {
        String progress = "loaded 1 MB of 900 MB\n".repeat(40);
        String failure = "the move has failed: no room\nmetastore: cannot undo the move";

        assertThat(
                        JobTroubles.fromError(
                                progress + "metastore: warning: slow\nmetastore: " + failure))
                .isEqualTo(failure);
        assertThat(JobTroubles.fromError(progress + "killed"))
                .startsWith("loaded 1 MB")
                .endsWith("killed")
                .hasSizeLessThanOrEqualTo(500);
    }

    private void fail(Job job) {
        job.setStatus(
                Serialization.unmarshal(
                        "conditions: [{type: Failed, status: 'True'}]", JobStatus.class));
        client.resource(job).serverSideApply();
    }

    private Job beginRestore() {
        specify("{replicas: 1, restore: {claimName: backups, file: monday.db}}");
        reconcile();
        return client.batch().v1().jobs().inNamespace("team").withName("demo-restore").get();
    }

    private HasMetadata createPodOfRestore(String status) {
        return create(
                "{apiVersion: v1, kind: Pod, metadata: {name: demo-restore-x}, status: %s}"
                        .formatted(status));
    }

    private void warn(HasMetadata about, String message) {
        create(
                """
                {apiVersion: v1, kind: Event, metadata: {name: warning}, type: Warning,
                 involvedObject: {uid: %s}, message: '%s'}
                """
                        .formatted(about.getMetadata().getUid(), message));
    }
}
