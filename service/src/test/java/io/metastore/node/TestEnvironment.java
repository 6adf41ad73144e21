package io.metastore.node;

import io.metastore.log.LogLine;
import io.metastore.metrics.Meters;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.verification.Inconsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** What a node gets from outside, in a test: one manual timer, and everything else at once. */
public final class TestEnvironment implements NodeExecutors, NodeEvents {
    public final List<Throwable> failures = new ArrayList<>();
    public final List<LogLine> lines = new ArrayList<>();
    public final List<Inconsistency> findings = new ArrayList<>();
    private final ManualTimer timer;

    public TestEnvironment(ManualTimer timer) {
        this.timer = timer;
    }

    public NodeEnvironment environment() {
        return new NodeEnvironment(this, timer::nanoTime, () -> 0, () -> 1, Meters.NONE, this);
    }

    @Override
    public ScheduledExecutorService timer() {
        return timer;
    }

    @Override
    public ScheduledExecutorService watchdog() {
        return timer;
    }

    @Override
    public ScheduledExecutorService background() {
        return timer;
    }

    @Override
    public ScheduledExecutorService compaction() {
        return timer;
    }

    @Override
    public Executor snapshots() {
        return timer;
    }

    @Override
    public Executor defragmentation() {
        return Runnable::run;
    }

    @Override
    public Executor replays() {
        return Runnable::run;
    }

    @Override
    public Executor indexing() {
        return timer;
    }

    @Override
    public Executor readAhead() {
        return task -> {};
    }

    @Override
    public Executor hashes() {
        return Runnable::run;
    }

    @Override
    public ScheduledExecutorService passwords() {
        return timer;
    }

    @Override
    public Executor undos() {
        return job -> {
            throw new UnsupportedOperationException("an undo blocks its thread");
        };
    }

    @Override
    public Executor backups() {
        return Runnable::run;
    }

    @Override
    public Executor workers() {
        return Runnable::run;
    }

    @Override
    public Executor browsing() {
        return Runnable::run;
    }

    @Override
    public void close() {}

    @Override
    public void failed(Throwable cause) {
        failures.add(cause);
    }

    @Override
    public void happened(LogLine line) {
        lines.add(line);
    }

    @Override
    public void inconsistent(Inconsistency finding) {
        findings.add(finding);
    }
}
