package io.metastore.operator.reconcile.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.operator.api.BackupStatus;
import io.metastore.operator.api.MetaStoreBackup;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.reconcile.ClusterObjects;
import io.metastore.operator.reconcile.Events;
import io.metastore.operator.reconcile.cluster.ReconcilerFixture;
import org.junit.jupiter.api.Test;

final class BackupReconcilerTest extends ReconcilerFixture {
    private final MetaStoreBackup backup =
            Serialization.unmarshal(
                    """
            metadata: {name: monday, namespace: team, uid: 11111111-2222, generation: 1}
            spec: {clusterName: demo, claimName: backups}
            status: {observedGeneration: -1}
            """,
                    MetaStoreBackup.class);

    @Test
    void a_backup_says_why_its_job_is_rejected_and_is_ready_when_it_is_complete() {
        server.rejected.add("jobs");
        assertThat(ready().getMessage()).isEqualTo("the job was rejected: denied by a policy");

        server.rejected.clear();
        assertThat(ready().getStatus()).isEqualTo("False");

        Job job = ClusterObjects.of(client, cluster).job("monday-save").get();
        job.setStatus(
                Serialization.unmarshal(
                        "conditions: [{type: Complete, status: 'True'}]", JobStatus.class));
        client.resource(job).serverSideApply();
        assertThat(ready().getStatus()).isEqualTo("True");
        assertThat(backup.getStatus().observedGeneration()).isOne();
    }

    @Test
    void a_backup_that_an_earlier_operator_has_completed_becomes_ready_without_a_job() {
        backup.setStatus(
                Serialization.unmarshal("phase: Completed\nfile: old.db", BackupStatus.class));

        assertThat(ready().getStatus()).isEqualTo("True");
        assertThat(backup.getStatus().file()).isEqualTo("old.db");
        assertThat(ClusterObjects.of(client, cluster).job("monday-save").get()).isNull();
    }

    private Condition ready() {
        var reconciler =
                new BackupReconciler(
                        new BackupJobs(client, new Images("metastore", "1")),
                        new Events(client, metrics, clock),
                        clock);
        backup.setStatus(
                reconciler.reconcile(backup, context()).getResource().orElseThrow().getStatus());
        return backup.getStatus().conditions().get(0);
    }
}
