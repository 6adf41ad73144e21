package io.metastore.cli.etcdctl.cluster;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.admin.HistoryResponse.Relation;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks members for their lineage, one after the other. Equal IDs do not prove that they are one
 * cluster, so each must also continue the position of the one before. Used by one thread.
 */
final class LineageComparison {
    private @Nullable HistoryResponse previous;
    private boolean split;

    HistoryInfo ask(Function<HistoryRequest, HistoryResponse> member) {
        var request = HistoryRequest.newBuilder();
        if (previous != null) {
            request.setSince(previous.getPosition());
        }
        HistoryResponse answer = member.apply(request.build());
        if (previous != null && answer.getRelation() != Relation.CONTINUES) {
            split |=
                    answer.getRelation() != Relation.UNKNOWN
                            || answer.getHistory().getId() != previous.getHistory().getId();
        }
        previous = answer;
        return answer.getHistory();
    }

    boolean areOneCluster() {
        return !split;
    }
}
