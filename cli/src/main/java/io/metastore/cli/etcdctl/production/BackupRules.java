package io.metastore.cli.etcdctl.production;

import static io.metastore.cli.etcdctl.production.Safeguard.BACKUP;

import io.metastore.api.etcdserverpb.ResponseHeader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Judges whether the backup in a location protects a cluster. */
record BackupRules(Findings findings) {
    /** As for the readiness of the agent. */
    private static final int INTERVALS_MAX = 3;

    /** For an upload, and for the difference between the agent's clock and this one. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    void notNamed() {
        findings.add(
                BACKUP,
                "It was not checked, because etcd knows nothing of its backups.",
                "Add --backup LOCATION, and --key-file if it is encrypted; docs/running/etcd.md shows how to set one up. If you schedule snapshots instead, use --skip backup.");
    }

    void onlyReported() {
        findings.checkedInPart(BACKUP, "only its agent's last report; --backup lists its files");
    }

    void unreadable(String reason) {
        findings.add(
                BACKUP,
                "It cannot be read: %s.".formatted(reason),
                "Give --backup and --key-file the values that the agent has.");
    }

    /**
     * @param listed when the listing began
     * @param cluster of a linearizable read after the listing
     */
    void check(BackupFacts backup, Instant listed, ResponseHeader cluster) {
        if (backup.end().isEmpty()) {
            findings.add(
                    BACKUP,
                    "It has nothing to restore.",
                    "Wait for the agent's first copy, or see its log.");
        } else if (backup.end().get().clusterId() != cluster.getClusterId()) {
            findings.add(
                    BACKUP,
                    "It is of another cluster, or of this one before it was restored.",
                    "Check --backup and --endpoints, and see the agent's log. Each cluster needs a location of its own.");
            // Any further remedy would be applied to the wrong cluster.
            return;
        } else {
            checkEnd(backup.end().get(), listed, cluster.getRevision());
        }
        backup.undecided()
                .ifPresent(question -> findings.add(BACKUP, "It waits for a decision:", question));
        if (!backup.damage().isEmpty()) {
            findings.add(
                    BACKUP,
                    "It is damaged: %s.".formatted(backup.damage().get(0)),
                    "Keep its files and the agent, and find what has changed them. \"metastore backup verify LOCATION\" lists all damage.");
        }
    }

    private void checkEnd(BackupFacts.End end, Instant listed, long revision) {
        Duration age = Duration.between(end.time(), listed);
        // A cluster that starts again with empty disks has the same ID.
        if (end.revision() > revision) {
            findings.add(
                    BACKUP,
                    "It has revision %d, but the cluster only %d."
                            .formatted(end.revision(), revision),
                    "Keep it: unless you have restored the cluster, that has lost data.");
        } else if (age.abs().compareTo(end.interval().multipliedBy(INTERVALS_MAX).plus(MARGIN))
                > 0) {
            findings.add(
                    BACKUP,
                    "It ends at %s.".formatted(end.time().truncatedTo(ChronoUnit.SECONDS)),
                    age.isNegative()
                            ? "That is in the future, so check the clock here and that of the agent."
                            : "Start the agent, or see its log.");
        }
    }
}
