package io.metastore.operator.reconcile;

import io.metastore.operator.api.ContinuousStatus;
import io.metastore.operator.api.LastBackup;
import io.metastore.operator.api.VerifyStatus;
import io.metastore.operator.reconcile.BackupVerifier.Verdict;
import java.util.Optional;

/**
 * What the status says about backups.
 *
 * @param continuous empty if the cluster has no continuous backup
 * @param verified empty if that is not verified
 */
record BackupState(
        Optional<LastBackup> last, Optional<Continuous> continuous, Optional<Verdict> verified) {
    static final String CONDITION = "BackupCurrent";

    Optional<ContinuousStatus> status() {
        VerifyStatus verification = verified.map(Verdict::status).orElse(null);
        return continuous
                .map(Continuous::status)
                .map(
                        seen ->
                                new ContinuousStatus(
                                        seen.location(), seen.restorableUntil(), verification));
    }

    /**
     * A continuous backup and its condition.
     *
     * @param current the status of the condition: True, False or Unknown
     */
    record Continuous(ContinuousStatus status, String current, String reason, String message) {
        Finding finding() {
            return new Finding(CONDITION, current, reason, message, current.equals("False"));
        }
    }
}
