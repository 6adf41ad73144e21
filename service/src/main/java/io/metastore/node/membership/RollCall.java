package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.peer.ProgressResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who responds right now. {@link PeerHealth} may be a second behind: it has not yet heard of a
 * member that has just come back, nor missed one that has just died.
 *
 * @param self the member that has asked
 */
record RollCall(long self, Map<Long, ProgressResponse> responses) {
    /** Completes when each member has responded, or has failed to. Never fails. */
    static CompletionStage<RollCall> of(
            List<Member> members, long self, PeerRequestSender requests) {
        Map<Long, ProgressResponse> responses = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (Member member : members) {
            long id = member.getID();
            if (id != self) {
                calls.add(
                        requests.progress(id)
                                .thenAccept(said -> responses.put(id, said))
                                .toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .handle((all, someHaveFailed) -> new RollCall(self, Map.copyOf(responses)));
    }

    boolean has(long id) {
        return id == self || responses.containsKey(id);
    }

    boolean diskStalls(long id) {
        return responses.getOrDefault(id, ProgressResponse.getDefaultInstance()).getDiskStalls();
    }

    /** Whether a member is there, and no other one misses it at its peer URL. */
    boolean isReached(long id) {
        return has(id)
                && responses.values().stream()
                        .noneMatch(said -> said.getUnreachedMemberIdsList().contains(id));
    }
}
