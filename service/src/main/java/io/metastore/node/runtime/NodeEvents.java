package io.metastore.node.runtime;

import io.metastore.events.Timeline;
import io.metastore.log.AuditLog;
import io.metastore.log.LogLine;
import io.metastore.verification.Inconsistency;
import java.util.function.Supplier;

/** Events that concern the process or its operators. Called on the node's own threads. */
public interface NodeEvents {
    /** This member cannot continue; the process should end. */
    void failed(Throwable cause);

    /** Something an operator should know. */
    void happened(LogLine line);

    /**
     * The cluster has this level, or is about to. Must keep older programs from the data directory
     * before it returns. May be called with the same level again.
     */
    default void levelMet(int level) {}

    /** Tells the name of the tenant that the events are about; empty for "default". */
    default Supplier<String> tenant() {
        return () -> "";
    }

    /** Where to write who did what. */
    default AuditLog auditLog() {
        return AuditLog.OFF;
    }

    /** Has the latest lines that {@link #happened} has received. */
    default Timeline timeline() {
        return Timeline.OFF;
    }

    /** The data of members differs. The alarm has been raised already. */
    void inconsistent(Inconsistency inconsistency);
}
