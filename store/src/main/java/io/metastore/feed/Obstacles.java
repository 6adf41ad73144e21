package io.metastore.feed;

import io.metastore.api.admin.StandbyState;

/**
 * The obstacles of a standby that programs tell apart. They are stored as text, so their beginnings
 * never change.
 */
public final class Obstacles {
    public static final String OTHER_LINEAGE = "the source has another history: ";
    public static final String ENDED = "the tenant has ended at the primary: ";

    private Obstacles() {}

    public static boolean hasOtherLineage(StandbyState state) {
        return state.getObstacle().startsWith(OTHER_LINEAGE);
    }

    public static boolean hasEnded(StandbyState state) {
        return state.getObstacle().startsWith(ENDED);
    }
}
