package io.metastore.apply;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.command.StandbyOutcome;
import io.metastore.engine.View;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.standby.StandbyStore;

/** The responses of the commands of a standby, and its status. */
public final class StandbyOutcomes {
    private StandbyOutcomes() {}

    /** The part of the status that needs no clock and no settings. */
    public static StandbyStatusResponse.Builder status(View view) {
        StandbyState state = StandbyStore.read(view);
        long revision = MetaRows.revision(view);
        boolean primary = state.getMode() == Mode.PRIMARY;
        return StandbyStatusResponse.newBuilder()
                .setState(state)
                .setRevision(revision)
                .setCompactRevision(Math.max(0, MetaRows.compact(view)))
                .setLagRevisions(primary ? 0 : Math.max(0, state.getPrimaryRevision() - revision));
    }

    /**
     * @param rejection empty if the command was carried out
     */
    static StandbyOutcome of(View view, String rejection) {
        return StandbyOutcome.newBuilder().setStatus(status(view)).setRejection(rejection).build();
    }
}
