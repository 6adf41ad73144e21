package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.metastore.disk.DurableFiles;
import io.metastore.raft.EntryId;
import io.metastore.raft.StateMachine;
import io.metastore.raft.jraft.storage.DataDirectory;
import io.metastore.raft.jraft.storage.VoteFile;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Lets a forced member go on from its state if that is ahead of its log.
 *
 * <p>A member applies what the others have committed while its own write is still on the way to the
 * disk. After a power failure, its state may have entry 200 and its log end at 100. A leader would
 * send the rest again, but a survivor would give the index 101 to a new entry. So it first writes a
 * snapshot at 200, as if a leader had sent one.
 */
final class SurvivorSnapshot {
    private SurvivorSnapshot() {}

    /** Called by the starting thread, before the library opens the directory. */
    static void writeIfAhead(DataDirectory directory, VoteFile vote, StateMachine machine) {
        EntryId end = directory.end();
        var newest = directory.newestSnapshot();
        // A checkpoint of RocksDB is made some entries after the position of its snapshot.
        newest.filter(at -> machine.appliedIndexIn(at.state()) > end.index())
                .ifPresent(at -> machine.loadSnapshot(at.state()));
        EntryId applied = machine.appliedAtStart();
        if (!applied.isAfter(end)
                || newest.filter(at -> at.index() >= applied.index()).isPresent()) {
            return;
        }
        // It names no voters, so a member that crashes now does not lead unless it is forced again.
        var position =
                SnapshotMeta.newBuilder()
                        .setLastIncludedIndex(applied.index())
                        .setLastIncludedTerm(applied.term())
                        .build();
        try {
            if (vote.getTerm() < applied.term() && !vote.setTerm(applied.term())) {
                throw new IOException("cannot write " + directory.voteFile());
            }
            RestoredLog.createSnapshot(
                    directory.snapshots(),
                    position,
                    state -> machine.saveSnapshot(state).toCompletableFuture().join());
            DurableFiles.sync(directory.snapshots());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the state, which is ahead of the log", e);
        }
    }
}
