package io.metastore.cli.bench.run;

/** Runs tasks later. */
public interface Timer {
    /**
     * Runs a task at the given time. The task must not block.
     *
     * @param nanos time on the clock of the run
     */
    void at(long nanos, Runnable task);
}
