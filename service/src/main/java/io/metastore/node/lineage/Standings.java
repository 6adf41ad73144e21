package io.metastore.node.lineage;

import io.metastore.peer.Standing;
import io.metastore.peer.TermRecord;

/**
 * Makes a {@link Standing} small enough for a member that takes its sender for a stranger. Pure.
 */
final class Standings {
    /** Every release takes frames of 64 KiB from strangers. */
    static final int BYTES_MAX = 60 * 1024;

    private Standings() {}

    /** Leaves out what no rule reads. If that is not enough, it leaves out all texts. */
    static Standing fitted(Standing whole) {
        if (!whole.hasLineage()) {
            return whole;
        }
        Standing.Builder small = whole.toBuilder();
        small.getLineageBuilder()
                .clearLeftBehind()
                .getTermsBuilderList()
                .forEach(TermRecord.Builder::clearHistory);
        if (small.build().getSerializedSize() > BYTES_MAX) {
            small.getClusterBuilder()
                    .getMembersBuilderList()
                    .forEach(member -> member.clearName().clearClientURLs().clearPeerURLs());
            if (small.getLineage().hasHistory()) {
                small.getLineageBuilder().getHistoryBuilder().clearSource();
            }
        }
        return small.build();
    }
}
