package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.EntryId;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.RefusedMembers;
import io.metastore.raft.jraft.storage.LineageStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reaches refused members over connections of its own, which the library never gets. Any thread.
 */
final class RefusedMemberClient implements RefusedMembers, AutoCloseable {
    private final ConsensusConfig config;
    private final LineageStore lineage;
    private final Supplier<PeerTransport> opener;
    private @Nullable PeerTransport transport;
    private boolean closed;

    /**
     * @param opener is called at the first request, because most members never send one
     */
    RefusedMemberClient(
            ConsensusConfig config, LineageStore lineage, Supplier<PeerTransport> opener) {
        this.config = config;
        this.lineage = lineage;
        this.opener = opener;
    }

    /**
     * Every release grants a pre-vote only if the candidate's log is not behind, and stores nothing
     * for it.
     */
    @Override
    public CompletionStage<Boolean> endsBy(long memberId, EntryId entry) {
        var request =
                RequestVoteRequest.newBuilder()
                        .setGroupId(config.group())
                        .setServerId(PeerIds.peerId(config.self()).toString())
                        .setPeerId(PeerIds.peerId(memberId).toString())
                        .setTerm(lineage.current().last().term() + 1)
                        .setLastLogTerm(entry.term())
                        .setLastLogIndex(entry.index())
                        .setPreVote(true)
                        .build();
        var granted = new CompletableFuture<Boolean>();
        transport()
                .send(
                        memberId,
                        PeerRequests.VOTE,
                        request,
                        config.electionTimeoutMillis(),
                        new AnswerReceiver<RequestVoteResponse>() {
                            @Override
                            public void answered(RequestVoteResponse vote) {
                                granted.complete(vote.getGranted());
                            }

                            @Override
                            public void failed(RequestFailure failure) {
                                granted.completeExceptionally(failure);
                            }
                        });
        return granted;
    }

    @Override
    public CompletionStage<byte[]> call(long memberId, byte[] request, long timeoutMillis) {
        return new PeerCalls(transport(), silent -> {})
                .call(memberId, PeerRequests.CALL_MEMBER, request, timeoutMillis);
    }

    @Override
    public void admit(long memberId) {
        lineage.admit(memberId);
    }

    private synchronized PeerTransport transport() {
        if (closed) {
            throw new NotLeaderException("closed");
        }
        if (transport == null) {
            transport = opener.get();
        }
        return transport;
    }

    @Override
    public void close() {
        PeerTransport open;
        synchronized (this) {
            closed = true;
            open = transport;
        }
        if (open != null) {
            open.close();
        }
    }
}
