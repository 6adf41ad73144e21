package io.metastore.node.history;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.jdk.Background;
import io.metastore.log.LogLine;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.StartedMembers;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.peer.HistoryHashRequest;
import io.metastore.peer.HistoryHashResponse;
import io.metastore.peer.PeerRequest;
import io.metastore.raft.Consensus;
import io.metastore.raft.EntryId;
import io.metastore.raft.Lineage;
import io.metastore.raft.RefusedMembers;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The members that answer without a usable history. They are logged and counted. A restored cluster
 * refuses those with an older program until this class has found them empty or restored alike.
 * Confined to the timer.
 */
final class UncomparedMembers {
    private static final EntryId RESTORED = new EntryId(1, 1);
    private static final long HASH_MILLIS_MAX = 60_000;

    /** A check may hash the whole store, so one that has found a difference is seldom repeated. */
    private static final long CHECK_PAUSE_MILLIS = 60_000;

    private final ClusterView cluster;
    private final Consensus consensus;
    private final NodeEnvironment environment;
    private final Set<Long> ids = ConcurrentHashMap.newKeySet();
    private final Set<Long> checking = new HashSet<>();

    UncomparedMembers(ClusterView cluster, Consensus consensus, NodeEnvironment environment) {
        this.cluster = cluster;
        this.consensus = consensus;
        this.environment = environment;
    }

    /** Any thread. */
    int count() {
        return ids.size();
    }

    boolean contains(long id) {
        return ids.contains(id);
    }

    void compared(long id) {
        ids.remove(id);
    }

    void forgetRemoved() {
        ids.removeIf(id -> cluster.member(id).isEmpty());
    }

    void add(long id, String reason) {
        if (cluster.member(id).isPresent() && ids.add(id)) {
            environment
                    .events()
                    .happened(
                            LogLine.warn(
                                    "cannot compare the history of member %x with this one: %s"
                                            .formatted(id, reason)));
        }
    }

    /** A member does not know the question for its history. */
    void addOlderProgram(long id) {
        add(id, "it runs a release before 0.6.0");
        Lineage own = consensus.lineage().orElse(null);
        RefusedMembers refused = consensus.refusedMembers().orElse(null);
        if (own == null || refused == null || own.admitsOlderProgramAt(id) || !checking.add(id)) {
            return;
        }
        var unused =
                CompletableFuture.completedStage(own)
                        .thenCompose(lineage -> isHarmless(id, lineage, refused))
                        .whenCompleteAsync(
                                (harmless, failure) -> {
                                    if (failure == null) {
                                        decide(id, harmless, refused);
                                    } else {
                                        // The member is down or still starts. Its next answer
                                        // repeats the check.
                                        Background.reportError(failure);
                                        checking.remove(id);
                                    }
                                },
                                environment.timer());
    }

    private void decide(long id, boolean harmless, RefusedMembers refused) {
        environment.timer().after(CHECK_PAUSE_MILLIS, () -> checking.remove(id));
        if (harmless) {
            refused.admit(id);
        } else if (consensus.lineage().filter(own -> !own.admitsOlderProgramAt(id)).isPresent()) {
            environment
                    .events()
                    .happened(
                            LogLine.warn(
"""
this restored cluster refuses member %x, which cannot show that it has the restored data.
Its data is kept, and may be newer. Install this version there to see how it differs,
and then restore it from the same backup, or replace it."""
                                                    .formatted(id))
                                    .event("history"));
        }
    }

    private CompletionStage<Boolean> isHarmless(long id, Lineage own, RefusedMembers refused) {
        // A member that was just added has a new ID, which no old directory can have.
        if (cluster.member(id).filter(listed -> !StartedMembers.hasStarted(listed)).isPresent()) {
            return CompletableFuture.completedStage(true);
        }
        return refused.endsBy(id, EntryId.NONE)
                .thenCompose(
                        empty ->
                                empty
                                        ? CompletableFuture.completedStage(true)
                                        : isRestoredAlike(
                                                id, own.record().getRestoredRevision(), refused));
    }

    private CompletionStage<Boolean> isRestoredAlike(
            long id, long revision, RefusedMembers refused) {
        return refused.endsBy(id, RESTORED)
                .thenCompose(
                        fresh ->
                                fresh && revision > 0
                                        ? hasSameKeys(id, revision, refused)
                                        : CompletableFuture.completedStage(false));
    }

    private CompletionStage<Boolean> hasSameKeys(long id, long revision, RefusedMembers refused) {
        byte[] request =
                PeerRequest.newBuilder()
                        .setHistoryHash(HistoryHashRequest.newBuilder().setRevision(revision))
                        .build()
                        .toByteArray();
        var here =
                consensus
                        .callMember(cluster.self(), request, HASH_MILLIS_MAX)
                        .thenApply(UncomparedMembers::parse);
        return refused.call(id, request, HASH_MILLIS_MAX)
                .thenApply(UncomparedMembers::parse)
                .thenCombine(
                        here,
                        (its, own) ->
                                own.getKnown()
                                        && its.equals(
                                                own.toBuilder()
                                                        .setCurrentRevision(revision)
                                                        .build()));
    }

    private static HistoryHashResponse parse(byte[] answer) {
        try {
            return HistoryHashResponse.parseFrom(answer);
        } catch (InvalidProtocolBufferException e) {
            return HistoryHashResponse.getDefaultInstance();
        }
    }
}
