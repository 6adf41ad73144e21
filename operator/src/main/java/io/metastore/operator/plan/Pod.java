package io.metastore.operator.plan;

import io.metastore.api.TroubleCause;
import java.util.Optional;

/**
 * A pod of the stateful set.
 *
 * @param uid distinguishes it from earlier and later pods with the same name
 * @param outdated whether it was created before the last change of the join list
 * @param failed whether it keeps crashing
 * @param recovering whether its member runs, but waits for a majority and tells no status
 * @param warming whether it has only just become ready, and still compiles the code of requests
 */
public record Pod(
        int ordinal,
        String uid,
        String template,
        boolean ready,
        boolean terminating,
        boolean outdated,
        boolean failed,
        boolean recovering,
        boolean warming,
        Optional<Answer> answer,
        Trouble trouble) {
    public Pod withTrouble(Trouble found) {
        return new Pod(
                ordinal,
                uid,
                template,
                ready,
                terminating,
                outdated,
                failed,
                recovering,
                warming,
                answer,
                found);
    }

    boolean has(Trouble.Kind kind) {
        return trouble.kind() == kind;
    }

    /** The same pod, whose template counts as another one. */
    public Pod withTemplate(String other) {
        return new Pod(
                ordinal,
                uid,
                other,
                ready,
                terminating,
                outdated,
                failed,
                recovering,
                warming,
                answer,
                trouble);
    }

    /** Whether the pod serves nobody: it is not ready and tells the operator no status. */
    boolean isDown() {
        return !ready && answer.isEmpty();
    }

    /** Whether its member runs, and reports no fault of its own. */
    boolean isSound() {
        return answer.map(
                        told ->
                                told.troubles().stream()
                                        .allMatch(one -> one.cause() == TroubleCause.COMMIT))
                .orElse(recovering);
    }

    /** Whether its node has been down for longer than the user wants to wait. */
    public boolean isOnLostNode() {
        return has(Trouble.Kind.NodeLost);
    }

    boolean isOnDeadNode() {
        return has(Trouble.Kind.NodeDown) || has(Trouble.Kind.NodeLost);
    }

    /** Whether the kubelet vouches for a member that tells the operator nothing. */
    boolean servesUnseen() {
        return ready && answer.isEmpty() && !recovering && !terminating && !isOnDeadNode();
    }
}
