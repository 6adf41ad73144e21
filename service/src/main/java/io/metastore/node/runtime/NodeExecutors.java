package io.metastore.node.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** The node's threads. Clients' event loops and the apply thread are not among them. */
public interface NodeExecutors extends AutoCloseable {
    /** One thread for short tasks. */
    ScheduledExecutorService timer();

    /** One thread that watches the others and the disk. It must wait for none of them. */
    ScheduledExecutorService watchdog();

    /** One thread that refreshes the sizes of files, disks and state. */
    ScheduledExecutorService background();

    /** One thread that removes old versions. It hashes them first, which may take long. */
    ScheduledExecutorService compaction();

    /** One thread that writes snapshots. */
    Executor snapshots();

    /** One thread that defragments. */
    Executor defragmentation();

    /** One thread that reads history for watchers. */
    Executor replays();

    /** One thread that builds indexes and keeps them up. */
    Executor indexing();

    /** One thread that computes hashes. */
    Executor hashes();

    /** One thread that hashes and checks passwords. */
    ScheduledExecutorService passwords();

    /** A thread for each backup that is being sent. */
    Executor backups();

    /** A thread for each undo that is planning or writing. */
    Executor undos();

    /** A few threads for large reads. Throws TOO_MANY_REQUESTS when too many wait. */
    Executor workers();

    /**
     * A few threads for people who browse the data. Rejects tasks when too many wait, so that they
     * never run on the thread of a client.
     */
    Executor browsing();

    /** Many threads that wait for the disk. Drops tasks when too many wait. */
    Executor readAhead();

    /** Stops all threads. Drops tasks that have not begun and waits a while for the others. */
    @Override
    void close();
}
