package io.metastore.cli.tool.backup;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.undo.Backups;
import io.metastore.cli.etcdctl.undo.LatestChanges;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.LocationException;
import io.metastore.continuous.PointSearch;
import io.metastore.continuous.Replay;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.Segment;
import io.metastore.continuous.WorkDirectory;
import io.metastore.copy.feed.Continuity;
import io.metastore.feed.Changes;
import io.metastore.feed.Position;
import io.metastore.feed.SegmentHeader;
import io.metastore.text.Times;
import io.metastore.undo.store.Past;
import io.metastore.undo.versions.VersionReader;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** The continuous backup of {@code undo} and {@code history}. */
public final class UndoBackups implements Backups {
    /** With the default limit and interval, about three hours. */
    private static final int SEGMENTS_PER_ROW = 200;

    private boolean noted;

    private <T> T use(Invocation call, LocationOptions.Reading<T> use) {
        var options = new LocationOptions(call.arguments());
        String place = call.arguments().text("backup");
        try {
            if (!noted) {
                options.noteOtherTenants(place, call.context().terminal());
                noted = true;
            }
            return options.read(place, use);
        } catch (ToolUsageException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void readLatest(Invocation call, ByteString prefix, long upTo, LatestChanges list) {
        Predicate<Event> wanted =
                event ->
                        event.getKv().getModRevision() <= upTo
                                && event.getKv().getKey().startsWith(prefix);
        var unused = use(call, catalog -> upTo > 0 && read(call, catalog, upTo, wanted, list));
    }

    private static boolean read(
            Invocation call,
            Catalog catalog,
            long upTo,
            Predicate<Event> wanted,
            LatestChanges list)
            throws IOException {
        Terminal terminal = call.terminal();
        long left = SEGMENTS_PER_ROW * call.arguments().number("limit");
        SegmentHeader newest =
                new PointSearch(catalog, call.arguments().number("timeline")).newest().chapter();
        warnIfForeign(call, newest);
        long end = newest.getPosition().getRevision();
        if (end < upTo) {
            terminal.note(
                    "The backup ends at revision %d, so the changes from there to %d are not listed."
                            .formatted(end, upTo));
        }
        long second = 0;
        String reason = "where it begins";
        for (long number = newest.getNumber();
                number >= catalog.oldest() && left > 0 && !list.isFull();
                number--) {
            Segment segment;
            try {
                segment = catalog.location().segment(number);
            } catch (LocationException.Damage e) {
                terminal.note(e.getMessage() + "; its changes are not listed");
                continue;
            }
            if (segment.header().getTimeline() != newest.getTimeline()) {
                reason = "where its timeline begins; --timeline chooses an earlier one";
                break;
            }
            second = add(segment, second, wanted, list);
            // What the history has shown does not count.
            left -= segment.header().getPosition().getRevision() <= upTo ? 1 : 0;
        }
        if (!list.isFull() && second > 0) {
            String oldest = Times.show(Instant.ofEpochSecond(second), ZoneId.systemDefault());
            String why = left == 0 ? "and a higher --limit reads further" : reason;
            terminal.note("The backup was read back to %s, %s.".formatted(oldest, why));
        }
        return true;
    }

    /**
     * A change has the second of the mark after it.
     *
     * @param next the second of the first mark after the segment
     * @return that of its own first mark
     */
    private static long add(Segment segment, long next, Predicate<Event> wanted, LatestChanges list)
            throws IOException {
        long second = next;
        for (Changes step : Lists.reverse(segment.changes())) {
            if (step.getTimeMillis() > 0) {
                // A mark on the very second belongs to the one before, which includes it.
                second = (step.getTimeMillis() - 1) / 1000;
            }
            for (Event event : step.getEventsList()) {
                if (wanted.test(event)) {
                    list.add(event, second);
                }
            }
        }
        return second;
    }

    @Override
    public void readVersions(Invocation call, VersionReader reader) {
        var unused =
                use(
                        call,
                        catalog -> {
                            new VersionScan(call, reader).read(catalog, isOwn(call));
                            return true;
                        });
    }

    @Override
    public long revisionAt(Invocation call, Instant second) {
        var wanted = new PointOptions(new Point(0, second), call.arguments().number("timeline"));
        return use(call, catalog -> wanted.find(catalog, call.context().terminal()).revision());
    }

    @Override
    public int withKeys(Invocation call, Point point, ToIntFunction<Past> use) {
        return use(call, catalog -> replay(call, catalog, point, use));
    }

    private static int replay(
            Invocation call, Catalog catalog, Point point, ToIntFunction<Past> use)
            throws IOException {

        var wanted = new PointOptions(point, call.arguments().number("timeline"));
        RestorePoint found = wanted.find(catalog, call.context().terminal());
        requireOwn(call, found.chapter());
        if (found.next() != null && found.next().getRevision() > found.revision()) {
            String doubt =
                    "A backup knows times only to about a second. The plan lacks revisions %d to %d, which may be from just before that time. A revision is exact: undo without a time lists them.";
            call.terminal()
                    .alert(doubt.formatted(found.revision() + 1, found.next().getRevision()));
        }
        warnIfForeign(call, found.chapter());
        return withKeys(call, catalog, found, use);
    }

    /** A location also has the earlier tenants with the same name. */
    private static void requireOwn(Invocation call, SegmentHeader chapter) {
        boolean meant = call.arguments().isOn("other-cluster") || call.arguments().isOn("dry-run");
        if (!meant && !isOwn(call).test(chapter)) {
            throw new CommandFailure(
                    "nothing was changed, because that point of the backup is of another cluster or tenant, or of this one before it was restored; check --backup, --endpoints and --tenant, or add --other-cluster");
        }
    }

    private static void warnIfForeign(Invocation call, SegmentHeader chapter) {
        if (!isOwn(call).test(chapter)) {
            call.terminal()
                    .alert(
                            "The backup is of another cluster or tenant, or of this one before it was restored.");
        }
    }

    private static Predicate<SegmentHeader> isOwn(Invocation call) {
        var cluster = call.client().stub(ClusterGrpc::newBlockingStub);
        long id =
                cluster.memberList(MemberListRequest.getDefaultInstance())
                        .getHeader()
                        .getClusterId();
        return chapter ->
                chapter.getPosition().getClusterId() == id
                        && mayContinue(call, chapter.getPosition());
    }

    /** Clusters with the same flags have the same ID, so the lineage decides where there is one. */
    private static boolean mayContinue(Invocation call, Position position) {
        if (!position.getProvenance().hasPosition()) {
            return true;
        }
        var admin = call.client().stub(AdminGrpc::newBlockingStub);
        var request = HistoryRequest.newBuilder().setSince(position.getProvenance().getPosition());
        try {
            return switch (admin.history(request.build()).getRelation()) {
                case BRANCHED -> false;
                // A tenant that has moved goes on in the log of another cluster.
                case UNRELATED ->
                        Continuity.hasTakenOver(
                                admin.standbyStatus(StandbyStatusRequest.getDefaultInstance())
                                        .getState(),
                                position);
                default -> true;
            };
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            // The backup is of MetaStore, and this is etcd.
            return false;
        }
    }

    /** Unpacks a point into {@code --work-dir}, for as long as a command uses it. */
    static int withKeys(
            Invocation call, Catalog catalog, RestorePoint point, ToIntFunction<Past> use)
            throws IOException {
        try (WorkDirectory room = WorkOption.open(call.arguments());
                var shown = new ReplayProgress(call.context())) {
            var replay = new Replay(catalog, point, room.path(), shown.watchers());
            return replay.withKeys(
                    keys -> {
                        shown.clear();
                        return use.applyAsInt(prefix -> Replay.iterator(keys, prefix));
                    });
        }
    }
}
