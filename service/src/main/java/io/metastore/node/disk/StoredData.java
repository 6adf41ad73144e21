package io.metastore.node.disk;

import io.metastore.raft.LogDrop;
import java.util.concurrent.CompletionStage;

/** The files of a member, as {@link SpaceRecovery} measures and shrinks them. */
public interface StoredData {
    /** By the last count of the files. Any thread. */
    Footprint footprint();

    /** Counts the files. May wait for the disk. */
    void count();

    /** Whether a snapshot or a merge is being written, so that some data is there twice. */
    boolean isBeingRewritten();

    /** See {@link io.metastore.engine.Engine#fitMergesToDisk}. */
    void fitMergesToDisk();

    /** Writes the engine's buffers to its files. */
    CompletionStage<Void> flush();

    /** See {@link io.metastore.raft.Consensus#dropLog}. */
    CompletionStage<Void> dropLog(LogDrop how);
}
