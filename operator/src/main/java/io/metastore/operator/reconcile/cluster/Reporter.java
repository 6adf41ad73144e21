package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import jakarta.enterprise.context.ApplicationScoped;

/** Reports the result of a reconciliation as events, gauges and the new status. */
@ApplicationScoped
public class Reporter {
    private final Journal journal;
    private final StatusFactory statuses;
    private final ClusterGauges gauges;

    Reporter(Journal journal, StatusFactory statuses, ClusterGauges gauges) {
        this.journal = journal;
        this.statuses = statuses;
        this.gauges = gauges;
    }

    ClusterStatus report(
            MetaStoreCluster cluster,
            Observation observation,
            Outcome outcome,
            Surroundings around) {
        journal.record(cluster, outcome);
        journal.record(cluster, observation.image().verdict());
        around.site().findings().forEach(finding -> journal.record(cluster, finding));
        around.site().standby().ifPresent(standby -> journal.record(cluster, standby));
        around.backups().continuous().ifPresent(backup -> journal.record(cluster, backup));
        around.backups().verified().ifPresent(last -> journal.record(cluster, last.finding()));
        ClusterStatus status = statuses.status(cluster, observation, outcome, around);
        gauges.show(cluster, status);
        return status;
    }
}
