package io.metastore.node;

import io.metastore.log.AuditLog;
import io.metastore.log.LogLine;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.verification.Inconsistency;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The events of a tenant besides "default". Each line gets its name. */
final class NamedEvents implements NodeEvents {
    private final NodeEvents member;
    private final Supplier<String> name;

    NamedEvents(NodeEvents member, Supplier<String> name) {
        this.member = member;
        this.name = name;
    }

    /** Every user of "default" can read the timeline, so the line is only for the log. */
    @Override
    public void happened(LogLine line) {
        Map<String, Object> facts = new LinkedHashMap<>(line.facts());
        facts.remove(LogLine.EVENT);
        member.happened(
                new LogLine(line.level(), line.message(), line.details(), facts)
                        .detail("tenant", name.get()));
    }

    @Override
    public Supplier<String> tenant() {
        return name;
    }

    @Override
    public void failed(Throwable cause) {
        member.failed(cause);
    }

    @Override
    public AuditLog auditLog() {
        return member.auditLog();
    }

    @Override
    public void inconsistent(Inconsistency inconsistency) {
        member.inconsistent(inconsistency);
    }
}
