package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.peer.PeerIdentity;
import io.metastore.raft.Peer;
import io.metastore.raft.Role;
import io.metastore.raft.jraft.network.PeerIds;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Plays the other members for one real member, so that a test decides what its log holds. */
final class ScriptedPeers implements AutoCloseable {
    private final TestMember member;
    private long lastIndex;
    private long lastTerm;

    /** Starts member 2 of so many voters. Member 1 leads, and its first entry is committed. */
    ScriptedPeers(Path directory, int voters) {
        List<Peer> peers = TestGroup.peers(voters);
        member = new TestMember(TestMember.config(peers.get(1), peers, directory)).start();
        configure(1, List.of(), IntStream.rangeClosed(1, voters).boxed().toList());
    }

    TestMember member() {
        return member;
    }

    /** Appends an entry, and returns its index. */
    long write(long term) {
        return write(term, 1);
    }

    long write(long term, int bytes) {
        return append(
                EntryMeta.newBuilder()
                        .setTerm(term)
                        .setType(EntryType.ENTRY_TYPE_DATA)
                        .setDataLen(bytes));
    }

    /** Appends a configuration, which is joint if it has old voters, and returns its index. */
    long configure(long term, List<Integer> oldVoters, List<Integer> newVoters) {
        var entry =
                EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_CONFIGURATION);
        oldVoters.forEach(id -> entry.addOldPeers(name(id)));
        newVoters.forEach(id -> entry.addPeers(name(id)));
        return append(entry);
    }

    private long append(EntryMeta.Builder entry) {
        var request =
                after(lastIndex, entry.getTerm())
                        .addEntries(entry)
                        .setCommittedIndex(1)
                        .setData(ByteString.copyFromUtf8("x".repeat((int) entry.getDataLen())));
        assertThat(send(1, request.build())).contains("success: true");
        lastTerm = entry.getTerm();
        return ++lastIndex;
    }

    /**
     * Whether the member confirms that it has an entry of the last term. All entries are committed.
     */
    boolean confirms(long index) {
        return send(1, after(index, lastTerm).setCommittedIndex(lastIndex).build())
                .contains("success: true");
    }

    void commit(long index) {
        assertThat(send(1, after(index, lastTerm).setCommittedIndex(index).build()))
                .contains("success: true");
    }

    /** The response to a heartbeat of a later term, whose log matches only up to an index. */
    String heartbeat(long term, long matchedIndex) {
        return send(1, after(matchedIndex, term).setCommittedIndex(lastIndex).build());
    }

    private AppendEntriesRequest.Builder after(long index, long term) {
        return AppendEntriesRequest.newBuilder()
                .setGroupId(TestMember.GROUP)
                .setServerId(name(1))
                .setPeerId(name(2))
                .setTerm(term)
                .setPrevLogIndex(index)
                .setPrevLogTerm(lastTerm);
    }

    /** Whether a candidate whose log ends with this entry gets the vote. */
    boolean votesFor(int candidate, long term, LogId last) {
        var request =
                RequestVoteRequest.newBuilder()
                        .setGroupId(TestMember.GROUP)
                        .setServerId(name(candidate))
                        .setPeerId(name(2))
                        .setTerm(term)
                        .setPreVote(false)
                        .setLastLogIndex(last.getIndex())
                        .setLastLogTerm(last.getTerm());
        String answer = send(candidate, request.build());
        assertThat(answer).contains("granted: ");
        return answer.contains("granted: true");
    }

    /** Member 1 votes for the member, and confirms nothing afterwards. */
    void elect() {
        member.campaign();
        long term = member.consensus().status().term();
        var vote = RequestVoteResponse.newBuilder().setTerm(term).setGranted(true).build();
        member.node().orElseThrow().handleRequestVoteResponse(PeerIds.peerId(1), term, vote);
        assertThat(member.role()).isEqualTo(Role.LEADER);
    }

    private String send(int sender, Message request) {
        return member.answerTo(new PeerIdentity(TestMember.GROUP, sender), request);
    }

    private static String name(int id) {
        return PeerIds.peerId(id).toString();
    }

    @Override
    public void close() {
        member.close();
    }
}
