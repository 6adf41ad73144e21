package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.metastore.api.admin.HistoryInfo;
import io.metastore.disk.DirectoryTree;
import io.metastore.disk.DurableFiles;
import io.metastore.disk.PrivateFiles;
import io.metastore.peer.DataFigures;
import io.metastore.peer.LineageRecord;
import io.metastore.raft.Peer;
import io.metastore.raft.StateMachine;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.storage.DataDirectory;
import io.metastore.raft.jraft.storage.LibrarySettings;
import io.metastore.raft.jraft.storage.SnapshotFiles;
import io.metastore.raft.jraft.storage.Vote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates the log of a member that starts with a given state instead of an empty one. It has no
 * entries, only a snapshot at {@link #INDEX}. Members created from the same state with the same
 * voters agree with each other, because each of them takes this snapshot for committed.
 */
public final class RestoredLog {
    /** The index up to which the state counts as applied. */
    public static final long INDEX = 1;

    /** The term of {@link #INDEX}. The first election has a later one. */
    public static final long TERM = 1;

    static {
        LibrarySettings.apply();
    }

    /** Writes the state into a directory, like {@link StateMachine#saveSnapshot}. */
    @FunctionalInterface
    public interface StateWriter {
        void write(Path directory) throws IOException;
    }

    private RestoredLog() {}

    /**
     * Fills a directory that is not in use, and returns once everything in it is durable.
     *
     * @param directory empty or missing
     * @param voters all members of the new group
     */
    public static void create(Path directory, List<Peer> voters, StateWriter state)
            throws IOException {
        var files = new DataDirectory(directory);
        for (Path created : List.of(directory, files.snapshots())) {
            PrivateFiles.createDirectory(created);
        }
        files.createLog(INDEX + 1);
        createSnapshot(files.snapshots(), position(voters), state);
        DurableFiles.replace(
                files.voteFile(), new Vote(TERM, PeerId.emptyPeer().toString()).encode());
        DirectoryTree.sync(directory);
    }

    /**
     * Notes which data a directory from {@link #create} begins with. Members with different roots
     * refuse each other.
     *
     * @param info its ID must follow from the state alone
     */
    public static void beginLineage(Path directory, HistoryInfo info, DataFigures figures)
            throws IOException {
        var lineage =
                LineageRecord.newBuilder()
                        .setCommittedTerm(TERM)
                        .setCommittedIndex(INDEX)
                        .setFigures(figures)
                        .setHistory(info);
        lineage.addTermsBuilder().setTerm(TERM).setId(info.getId()).setHistory(info);
        new DataDirectory(directory).lineageFile().write(lineage.build());
    }

    private static SnapshotMeta position(List<Peer> voters) {
        var position =
                SnapshotMeta.newBuilder().setLastIncludedIndex(INDEX).setLastIncludedTerm(TERM);
        for (Peer voter : voters) {
            position.addPeers(PeerIds.peerId(voter).toString());
        }
        return position.build();
    }

    static void createSnapshot(Path directory, SnapshotMeta position, StateWriter state)
            throws IOException {
        var storage = new LocalSnapshotStorage(directory.toString(), "", new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("cannot create snapshots in " + directory);
        }
        SnapshotWriter writer = storage.create();
        if (writer == null) {
            throw new IOException("cannot create a snapshot in " + directory);
        }
        state.write(SnapshotFiles.createState(writer));
        if (!writer.saveMeta(position)) {
            throw new IOException("cannot write the position of the snapshot in " + directory);
        }
        SnapshotFiles.finish(writer, position);
        writer.close();
        if (!writer.isOk()) {
            throw new IOException("cannot write a snapshot: " + writer.getErrorMsg());
        }
        storage.shutdown();
    }
}
