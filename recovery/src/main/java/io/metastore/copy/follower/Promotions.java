package io.metastore.copy.follower;

import io.metastore.api.admin.StandbyState;
import io.metastore.standby.StandbyStore;
import java.time.Instant;
import java.util.Optional;

/** Tells which of two clusters has taken the place of the other, and what a promotion loses. */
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

    /**
     * The last time at which the standby of a tenant is known to have had everything, if that is
     * long before "default" did.
     */
    public static Optional<Instant> behindSince(StandbyState tenant, StandbyState ofDefault) {
        long own = StandbyStore.withIdleTime(tenant, ofDefault).getMarkUnixMillis();
        long followed =
                Math.max(ofDefault.getMarkUnixMillis(), ofDefault.getTenants().getUnixMillis());
        long expected = followed > 0 ? followed : ofDefault.getPromotion().getUnixSeconds() * 1000;
        return expected - own > FollowerStatus.LAG_MILLIS_MAX
                ? Optional.of(Instant.ofEpochSecond(own / 1000))
                : Optional.empty();
    }
}
