package io.metastore.app;

import static io.metastore.settings.OwnFlags.AUTO_REPAIR;

import io.metastore.app.config.NodeConfig;
import io.metastore.datadir.DirectoryLevel;
import io.metastore.events.Timeline;
import io.metastore.log.AuditLog;
import io.metastore.log.LogLine;
import io.metastore.node.membership.MemberRemovedException;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.upgrade.UpgradeService;
import io.metastore.verification.Inconsistency;
import org.jboss.logging.Logger;

/** Writes the events of a node to the log, and ends the process when the node cannot continue. */
final class LoggedEvents implements NodeEvents {
    private static final Logger LOG = Logger.getLogger(LoggedEvents.class);

    private final NodeConfig config;
    private final AuditLog auditLog;
    private final DirectoryLevel directory;
    private final Timeline timeline = new Timeline(System::currentTimeMillis);

    LoggedEvents(NodeConfig config, AuditLog auditLog, DirectoryLevel directory) {
        this.config = config;
        this.auditLog = auditLog;
        this.directory = directory;
    }

    @Override
    public AuditLog auditLog() {
        return auditLog;
    }

    @Override
    public void failed(Throwable cause) {
        if (cause instanceof MemberRemovedException) {
            MemberIdentity.removed(config);
        }
        FatalFailure.stop(cause, config.values().get(AUTO_REPAIR));
    }

    @Override
    public void levelMet(int level) {
        if (directory.raise(level)) {
            happened(UpgradeService.reached(level));
        }
    }

    @Override
    public void happened(LogLine line) {
        line.to(LOG);
        timeline.add(line);
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public void inconsistent(Inconsistency finding) {
        LOG.error(finding.text());
    }
}
