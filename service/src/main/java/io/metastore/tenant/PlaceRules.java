package io.metastore.tenant;

import io.metastore.api.TenantNames;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.command.TenantChange;
import io.metastore.command.TenantOutcome.Rejection;
import io.metastore.command.TenantRecord;
import io.metastore.tenant.TenantRules.Rejected;

/**
 * Which steps of a move a cluster takes. Only the modes and epochs of a standby prevent two
 * primaries; these rules keep the place from contradicting the mode (docs/pools.md).
 */
public final class PlaceRules {
    private PlaceRules() {}

    /** The tenant, if it is as the sender of the change has seen it. */
    public static TenantRecord expected(Register register, TenantChange change) {
        TenantRecord tenant =
                TenantRules.expected(
                        register, change.getValues().getName(), change.getValues().getIdSeed());
        require(
                tenant.getPlace() == change.getExpectedPlace()
                        && tenant.getGeneration() == change.getExpectedGeneration(),
                "another command has moved the tenant meanwhile");
        return tenant;
    }

    public static TenantRecord placed(
            Register register, TenantRecord before, TenantRecord values, StandbyState mode) {
        TenantPlace from = before.getPlace();
        boolean primary = mode.getMode() == Mode.PRIMARY;
        boolean atSource = from == TenantPlace.HERE || from == TenantPlace.LEAVING;
        boolean allowed =
                switch (values.getPlace()) {
                    case ARRIVING -> from == TenantPlace.COPYING && mode.getMode() == Mode.STANDBY;
                    case LEAVING ->
                            from == TenantPlace.HERE
                                    && register.named(before.getName() + TenantNames.RESTORE)
                                            == null;
                    case HERE ->
                            atSource ? primary : from == TenantPlace.ARRIVING && hasArrived(mode);
                    case GONE -> atSource && mode.getYielded();
                    case COPYING, UNRECOGNIZED -> false;
                };
        require(
                allowed
                        && !TenantRules.isCopy(before)
                        && values.getGeneration() >= before.getGeneration(),
                "%s cannot become %s: it is %s in the mode %s, or is being restored"
                        .formatted(before.getName(), values.getPlace(), from, mode.getMode()));
        return before.toBuilder()
                .setPlace(values.getPlace())
                .setGeneration(values.getGeneration())
                .setOtherCluster(values.getOtherCluster())
                .setPlacedUnixSeconds(values.getPlacedUnixSeconds())
                .build();
    }

    private static boolean hasArrived(StandbyState mode) {
        return mode.getMode() == Mode.PRIMARY && mode.hasPromotion();
    }

    /** Throws if the cluster may have writes of the tenant that no other one has. */
    public static void requireSpare(TenantRecord tenant, StandbyState mode) {
        require(
                tenant.getPlace() != TenantPlace.HERE
                        && tenant.getPlace() != TenantPlace.LEAVING
                        && !hasArrived(mode),
                "this cluster is the primary of " + tenant.getName());
    }

    /** Throws if a change of the tenant would be lost, because its data is leaving or is a copy. */
    public static TenantRecord staying(TenantRecord tenant, boolean copyToo) {
        TenantPlace place = tenant.getPlace();
        require(
                place == TenantPlace.HERE
                        || (copyToo
                                && (place == TenantPlace.COPYING || place == TenantPlace.ARRIVING)),
                place == TenantPlace.GONE
                        ? "%s has moved to the cluster %s"
                                .formatted(tenant.getName(), tenant.getOtherCluster())
                        : "%s is in a move; finish or abort that with metastore tenant move"
                                .formatted(tenant.getName()));
        return tenant;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new Rejected(Rejection.CONFLICT, problem);
        }
    }
}
