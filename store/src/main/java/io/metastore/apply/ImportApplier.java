package io.metastore.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.apply.retries.RetryTable;
import io.metastore.command.StandbyOutcome;
import io.metastore.engine.WriteBatch;
import io.metastore.feed.Changes;
import io.metastore.feed.ImportStep;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.standby.StandbyStore;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Applies one import: all of its steps or none. Only the next import of the present epoch takes
 * effect, so repeats, gaps and the imports of a former follower are harmless.
 */
final class ImportApplier {
    /** Revisions get a time only between marks that are at most this far apart. */
    private static final long DATED_MILLIS_MAX = 2500;

    private final ApplyContext context;
    private final StateStores stores;
    private final WriteBatch batch;
    private final StandbyState.Builder state;
    private final ChangeReplay replay;
    private final BaseImport base;

    ImportApplier(ApplyContext context, StateStores stores) {
        this.context = context;
        this.stores = stores;
        this.batch = context.batch();
        this.state = stores.standby().applied().toBuilder();
        this.replay = new ChangeReplay(stores, batch, context::end);
        this.base = new BaseImport(context, stores, state);
    }

    StandbyOutcome apply(ImportRequest request) {
        if (state.getMode() == Mode.PRIMARY
                || state.getYielded()
                || request.getEpoch() != state.getEpoch()
                || request.getSequence() != state.getSequence() + 1) {
            return StandbyOutcomes.of(batch, "");
        }
        String rejection = request.getMore() ? keep(request) : complete(request.getData());
        if (rejection.isEmpty()) {
            state.setSequence(request.getSequence())
                    .setPrimaryRevision(
                            Math.max(state.getPrimaryRevision(), request.getPrimaryRevision()));
            if (request.hasTenants()) {
                state.setTenants(request.getTenants());
            }
            if (!request.getData().isEmpty()) {
                state.setImportedUnixSeconds(context.unixSeconds());
            }
            stores.standby().put(batch, state.build());
            context.dated();
        }
        return StandbyOutcomes.of(batch, rejection);
    }

    private String keep(ImportRequest request) {
        long waiting = state.getWaitingBytes() + request.getData().size();
        if (waiting > StandbyStore.WAITING_BYTES_MAX) {
            return "one revision is larger than " + (StandbyStore.WAITING_BYTES_MAX >> 20) + " MiB";
        }
        StandbyStore.addPart(batch, request.getSequence(), request.getData());
        state.setWaitingBytes(waiting);
        return "";
    }

    private String complete(ByteString last) {
        boolean parted = state.getWaitingBytes() > 0;
        ByteString data = parted ? StandbyStore.parts(batch).concat(last) : last;
        try {
            var check =
                    new ImportCheck(context.begin(), stores.standby().applied(), stores.level());
            forEachStep(data, check::step);
            check.end();
        } catch (IllegalArgumentException wrong) {
            return String.valueOf(wrong.getMessage());
        }
        if (parted) {
            StandbyStore.deleteParts(batch);
            state.clearWaitingBytes();
        }
        long compact = MetaRows.compact(batch);
        forEachStep(data, this::step);
        if (MetaRows.compact(batch) != compact) {
            context.compactRevisionChanged();
        }
        return "";
    }

    /** One at a time, because the objects of a large revision take many times its size. */
    private static void forEachStep(ByteString data, Consumer<ImportStep> action) {
        CodedInputStream in = data.newCodedInput();
        try {
            while (!in.isAtEnd()) {
                action.accept(
                        in.readMessage(
                                ImportStep.parser(), ExtensionRegistryLite.getEmptyRegistry()));
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the data cannot be decoded", e);
        }
    }

    private void step(ImportStep step) {
        switch (step.getStepCase()) {
            case CHANGES -> changes(step.getChanges());
            case START -> base.start(step.getStart());
            case ROW -> base.row(step.getRow());
            case END -> {
                base.end(step.getEnd());
                changes(Changes.newBuilder().setAccess(step.getEnd().getAccess()).build());
            }
            // The lease clock of a standby stands still, and catches up with that of the log.
            case REPEATABLE ->
                    new RetryTable(batch, context.leaseClockMillis(), stores.retryLimits())
                            .add(step.getRepeatable());
            case TOKENS -> stores.auth().write(batch).adopt(step.getTokens());
            case STEP_NOT_SET -> throw new IllegalStateException("it was rejected");
        }
    }

    private void changes(Changes step) {
        if (step.getTimeMillis() > 0) {
            mark(step);
        }
        replay.apply(step);
        if (step.hasProvenance()) {
            state.setProvenance(step.getProvenance());
        }
        if (step.getEventsCount() > 0) {
            // etcd takes writes again.
            state.clearSealed();
        }
        if (step.hasAccess()) {
            stores.auth().write(batch).imported();
        }
    }

    /** The revisions since the last mark get the second of this one, unless that is too vague. */
    private void mark(Changes mark) {
        if (mark.getRevision() > state.getMarkRevision()) {
            if (mark.getTimeMillis() - state.getMarkUnixMillis() <= DATED_MILLIS_MAX) {
                TimeWriter.record(batch, state.getMarkRevision(), mark.getTimeMillis() / 1000);
            } else {
                TimeWriter.endAt(batch, state.getMarkRevision());
            }
        }
        state.setMarkRevision(mark.getRevision()).setMarkUnixMillis(mark.getTimeMillis());
    }
}
