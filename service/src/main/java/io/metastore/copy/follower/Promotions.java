package io.metastore.copy.follower;

import io.metastore.api.admin.StandbyState;

/** Tells which of two clusters has taken the place of the other. */
public final class Promotions {
    private Promotions() {}

    /** Whether a cluster was promoted from another one, and later than that one from it. */
    public static boolean succeeds(StandbyState one, long otherId, StandbyState other) {
        if (!one.hasPromotion() || one.getPrimaryClusterId() != otherId) {
            return false;
        }
        // No promotion follows a forced one at the same revision, because that one jumps.
        long later = one.getPromotion().getRevision() - other.getPromotion().getRevision();
        return later > 0 || (later == 0 && !other.getPromotion().getForced());
    }
}
