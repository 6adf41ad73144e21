package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.reconcile.Finding;
import io.metastore.operator.reconcile.backup.BackupState;
import java.util.Optional;

/**
 * What the status says besides the members and the step.
 *
 * @param separation empty without TLS
 */
record Surroundings(
        BackupState backups, Optional<Separation> separation, SiteState site, Finding applied) {}
