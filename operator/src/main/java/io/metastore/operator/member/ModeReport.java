package io.metastore.operator.member;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.operator.api.Mode;

/**
 * What a member says about the mode of its cluster.
 *
 * @param mode Empty for a primary that a follower would accept
 * @param primary the client URLs of the primary; empty in a primary
 * @param obstacle why the follower has given up; empty if it has not
 */
public record ModeReport(
        Mode mode,
        String primary,
        long lagMillis,
        long lagRevisions,
        Stage stage,
        String obstacle) {

    /** What has happened last. */
    public enum Stage {
        /** Nothing arrives. */
        Idle,
        Following,
        /** A switch has made it a standby, and it has not followed since. */
        Yielded,
        /** A switch waits for etcd to stop. */
        Sealed,
        Promoted
    }

    static ModeReport of(StandbyStatusResponse response) {
        StandbyState state = response.getState();
        Mode mode =
                switch (state.getMode()) {
                    case PRIMARY ->
                            response.getRevision() <= 1 && !state.hasPromotion()
                                    ? Mode.Empty
                                    : Mode.Primary;
                    case LOADING -> Mode.Loading;
                    case STANDBY, UNRECOGNIZED -> Mode.Standby;
                };
        return new ModeReport(
                mode,
                mode == Mode.Primary ? "" : state.getPrimary(),
                response.getLagMillis(),
                response.getLagRevisions(),
                stage(response),
                state.getObstacle());
    }

    private static Stage stage(StandbyStatusResponse response) {
        StandbyState state = response.getState();
        if (state.getMode() == StandbyState.Mode.PRIMARY) {
            return state.hasPromotion() ? Stage.Promoted : Stage.Idle;
        }
        if (state.getSealed()) {
            return Stage.Sealed;
        }
        if (state.getYielded()) {
            return Stage.Yielded;
        }
        return response.getFollowing() ? Stage.Following : Stage.Idle;
    }
}
