package io.metastore.operator.reconcile;

import io.metastore.operator.api.ContinuousStatus;
import io.metastore.operator.api.LastBackup;
import java.util.Optional;

/**
 * What the status says about backups.
 *
 * @param continuous empty if the cluster has no continuous backup
 */
record BackupState(Optional<LastBackup> last, Optional<Continuous> continuous) {
    static final String CONDITION = "BackupCurrent";

    /**
     * A continuous backup and its condition.
     *
     * @param current the status of the condition: True, False or Unknown
     */
    record Continuous(ContinuousStatus status, String current, String reason, String message) {}
}
