package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.copy.follower.ImportSender;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.feed.BaseEnd;
import io.metastore.feed.BaseStart;
import io.metastore.feed.Changes;
import io.metastore.feed.HistoryRow;
import io.metastore.feed.ImportStep;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.RejectedException;
import io.metastore.node.standby.StandbyService;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.raft.KeyHistory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends the committed changes of one cluster to another with the real {@link ImportSender}. Its
 * link loses, delays and repeats requests, and it is killed at random. It reads the commit order,
 * which has no gaps, and its imports are so small that most revisions come in parts.
 */
final class SimulatedFollower {
    private static final int IMPORT_BYTES = 40;
    private static final long TICK_NANOS = 50_000_000;
    private static final long TIMEOUT_NANOS = 1_500_000_000;

    private final Cluster primary;
    private final Cluster standby;
    private final Lane lane;
    private @Nullable ImportSender sender;
    private long revision;
    private boolean clearing;
    private boolean claiming;
    private boolean healed;
    private boolean stopped;

    SimulatedFollower(Cluster primary, Cluster standby) {
        this.primary = primary;
        this.standby = standby;
        this.lane = primary.scheduler().lane(primary.world(), "follower");
    }

    void start() {
        lane.after(lane.upTo(3_000_000_000L), "start", this::tick);
    }

    void heal() {
        healed = true;
    }

    void stop() {
        stopped = true;
    }

    private int importBytes() {
        return (healed ? 4000 : IMPORT_BYTES) * (primary.scheduler().hasLongValues() ? 30 : 1);
    }

    private boolean happens(int oneIn, String what) {
        boolean happens = !healed && lane.random().nextInt(oneIn) == 0;
        if (happens) {
            primary.scheduler().count(what);
        }
        return happens;
    }

    private void tick() {
        if (stopped) {
            return;
        }
        lane.after(TICK_NANOS, "tick", this::tick);
        if (sender == null) {
            if (!claiming && (healed || lane.random().nextInt(15) == 0)) {
                claim();
            }
        } else if (happens(60, "followers killed")) {
            sender = null;
        } else {
            try {
                send(sender);
            } catch (RuntimeException failure) {
                assertThat(Status.fromThrowable(failure).getCause() instanceof RejectedException)
                        .as("%s", failure.getCause())
                        .isFalse();
                sender = null;
            }
        }
    }

    private void claim() {
        claiming = true;
        var follow =
                ChangeModeRequest.newBuilder()
                        .setAction(Action.FOLLOW)
                        .setPrimary("primary")
                        .setPrimaryClusterId(primary.id());
        call((service, caller) ->
                        service.changeMode(
                                follow.setExpectedEpoch(
                                                service.status().now().getState().getEpoch())
                                        .build(),
                                caller))
                .whenComplete(
                        (claim, failure) -> {
                            claiming = false;
                            if (claim != null) {
                                begin(claim);
                            }
                        });
    }

    private void begin(StandbyStatusResponse claim) {
        var epoch =
                new ImportSender(
                        claim.toBuilder().setImportBytesMax(importBytes()).build(),
                        this::importOnce,
                        () -> {});
        sender = epoch;
        revision = claim.getRevision();
        clearing = claim.getState().getMode() == Mode.LOADING;
        if (clearing) {
            if (!claim.getState().getLastRow().isEmpty()) {
                primary.scheduler().count("copies begun again");
            }
            epoch.add(ImportStep.newBuilder().setStart(BaseStart.getDefaultInstance()).build());
        }
    }

    private void send(ImportSender epoch) {
        RuntimeException failure = epoch.failure();
        if (failure != null) {
            throw failure;
        }
        if (clearing) {
            if (epoch.status().getState().getSequence() > 0 && !primary.running().isEmpty()) {
                clearing = false;
                sendBase(epoch, primary.running().get(0).engine());
            }
        } else if (epoch.status().getState().getMode() == Mode.STANDBY) {
            KeyHistory history = primary.order().of(0).keys();
            while (revision < history.revision()) {
                var step = Changes.newBuilder().setRevision(++revision);
                history.changes(KeyRange.everything(), revision, revision)
                        .forEach(change -> step.addEvents(change.event(false)));
                epoch.add(ImportStep.newBuilder().setChanges(step).build());
            }
            if (lane.random().nextInt(5) == 0) {
                var mark =
                        Changes.newBuilder()
                                .setRevision(revision)
                                .setTimeMillis(primary.wallMillis())
                                .setAllLeases(true);
                epoch.add(
                        ImportStep.newBuilder()
                                .setChanges(
                                        mark.setCompactRevision(
                                                Math.max(
                                                        0,
                                                        primary.order().of(0).compactRevision())))
                                .build());
            }
        }
    }

    private void sendBase(ImportSender epoch, Engine source) {
        try (Snapshot state = source.snapshot();
                Cursor rows = state.scan(Keyspace.HISTORY, new byte[0], null, Direction.FORWARD)) {
            var leases = Changes.newBuilder().setAllLeases(true);
            LeaseRows.all(state)
                    .forEach(
                            lease ->
                                    leases.addLeasesBuilder()
                                            .setId(lease.id())
                                            .setTtlSeconds(lease.ttlSeconds()));
            epoch.add(ImportStep.newBuilder().setChanges(leases).build());
            while (rows.next()) {
                epoch.add(
                        ImportStep.newBuilder()
                                .setRow(
                                        HistoryRow.newBuilder()
                                                .setKey(ByteString.copyFrom(rows.key()))
                                                .setValue(ByteString.copyFrom(rows.value())))
                                .build());
            }
            revision = MetaRows.revision(state);
            epoch.add(
                    ImportStep.newBuilder()
                            .setEnd(
                                    BaseEnd.newBuilder()
                                            .setRevision(revision)
                                            .setScheduledCompaction(MetaRows.compact(state))
                                            .setFinishedCompaction(MetaRows.compacted(state)))
                            .build());
        }
    }

    private CompletionStage<StandbyStatusResponse> importOnce(ImportRequest request) {
        if (happens(20, "imports repeated")) {
            lane.after(
                    lane.upTo(TIMEOUT_NANOS),
                    "repeat",
                    () -> call((service, caller) -> service.importChanges(request, caller)));
        }
        return call((service, caller) -> service.importChanges(request, caller));
    }

    /** At any member, so that requests overtake each other. */
    private CompletionStage<StandbyStatusResponse> call(
            BiFunction<StandbyService, Caller, CompletionStage<StandbyStatusResponse>> request) {
        var response = new CompletableFuture<StandbyStatusResponse>();
        lane.after(
                TIMEOUT_NANOS,
                "timeout",
                () -> response.completeExceptionally(new TimeoutException()));
        List<SimulatedMember> running = standby.running();
        if (!stopped && !running.isEmpty() && !happens(150, "imports lost")) {
            SimulatedMember member = running.get(lane.random().nextInt(running.size()));
            Executor connection = member.thread("follower");
            connection.execute(
                    () ->
                            request.apply(
                                            member.node().tenant().standby(),
                                            Caller.ofMember(connection))
                                    .whenComplete(
                                            (status, failure) ->
                                                    lane.after(
                                                            lane.upTo(5_000_000),
                                                            "answer",
                                                            () -> {
                                                                if (failure == null) {
                                                                    response.complete(status);
                                                                } else {
                                                                    response.completeExceptionally(
                                                                            failure);
                                                                }
                                                            })));
        }
        return response;
    }
}
