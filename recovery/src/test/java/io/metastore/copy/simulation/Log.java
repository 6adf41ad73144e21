package io.metastore.copy.simulation;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.api.admin.HistoryPosition;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.admin.HistoryResponse.Relation;
import java.util.HashMap;
import java.util.Map;

/**
 * The identity of a simulated cluster's log.
 *
 * @param ends the last index of each earlier term, by its ID
 */
record Log(HistoryInfo lineage, Map<Long, Long> ends, long termId, long index) {
    static Log begin(long rootId, Cause cause, String source) {
        var lineage =
                HistoryInfo.newBuilder()
                        .setId(rootId)
                        .setRootId(rootId)
                        .setCause(cause)
                        .setSource(source);
        return new Log(lineage.build(), Map.of(), rootId, 0);
    }

    Log plus(long entries) {
        return new Log(lineage, ends, termId, index + entries);
    }

    Log inNewTerm(long id) {
        Map<Long, Long> all = new HashMap<>(ends);
        all.put(termId, index);
        return new Log(lineage, all, id, index + 1);
    }

    long term() {
        return ends.size() + 1L;
    }

    HistoryResponse respond(HistoryRequest request, long life) {
        var position =
                HistoryPosition.newBuilder()
                        .setRootId(lineage.getRootId())
                        .setIndex(index)
                        .setTerm(term())
                        .setTermId(termId)
                        .setTenantLife(life);
        return HistoryResponse.newBuilder()
                .setHistory(lineage)
                .setPosition(position)
                .setRelation(
                        request.hasSince() ? relation(request.getSince(), life) : Relation.UNKNOWN)
                .build();
    }

    private Relation relation(HistoryPosition since, long life) {
        if (since.getRootId() != lineage.getRootId() || since.getTenantLife() != life) {
            return Relation.UNRELATED;
        }
        long end = since.getTermId() == termId ? index : ends.getOrDefault(since.getTermId(), -1L);
        return since.getIndex() <= end ? Relation.CONTINUES : Relation.BRANCHED;
    }
}
