package io.metastore.cli.etcdctl.undo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.query.Query;
import io.metastore.text.ByteSize;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What brings a prefix back to the keys of the past. It is read once, against one revision of the
 * cluster, and then shown and carried out from a file. So nothing changes that the user has not
 * seen. Used once.
 */
final class Plan {
    static final List<Flag> FLAGS =
            List.of(
                    Flag.bool("dry-run", "Only show the plan."),
                    Flag.bool(
                            "ended-leases",
                            "Also bring back keys whose lease has ended. They then never expire."),
                    Flag.bool(
                            "force",
                            "Begin although the quota seems too small, or the namespace is still being deleted."),
                    BackupFlags.WORK_DIR);

    private static final String UID = "metadata.uid";
    private static final String OWNER = "metadata.ownerReferences[0].uid";
    private static final Query UIDS = Query.parse("", "", UID + "," + OWNER);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A change in the file. Those with a lower turn are written first. The UIDs may be empty. */
    private record Step(long place, long turn, String uid, String owner) {}

    private final Invocation call;
    private final History history;
    private final Predicate<Difference> chosen;
    private final List<Step> steps = new ArrayList<>();
    private final Map<Long, Boolean> leases = new HashMap<>();
    private RestoreCount count = RestoreCount.NONE;
    private long bytes;

    /** The oldest object that comes back although Kubernetes was deleting it. */
    private @Nullable KeyValue marked;

    Plan(Invocation call, History history, Predicate<Difference> chosen) {
        call.output().requireOneOf("simple", "json");
        this.call = call;
        this.history = history;
        this.chosen = chosen;
    }

    /**
     * Obeys the {@link #FLAGS} and {@code --yes}, and returns the exit code.
     *
     * @param asks whether such a plan needs the user's consent
     */
    int run(ByteString prefix, Past past, Predicate<RestoreCount> asks) {
        try (var file = new PlanFile(BackupFlags.workDirectory(call.arguments()))) {
            // The current revision comes first, so that it is not older than the other one.
            Iterator<KeyValue> now = history.at(0).keys(prefix);
            Iterator<KeyValue> then = past.keys(prefix);
            if (!now.hasNext() && !then.hasNext()) {
                call.note(
                        "no key begins with %s, neither now nor then; a prefix is no pattern, and a leading / counts"
                                .formatted(GoQuote.of(prefix)));
            }
            for (Difference pair : Difference.pairs(then, now)) {
                consider(pair, file);
            }
            show(file);
            boolean dry = call.arguments().isOn("dry-run");
            requireRoom(dry);
            if (dry || steps.isEmpty()) {
                call.note(count.summary(dry));
                return ExitCodes.OK;
            }
            if (!call.arguments().isOn("yes") && asks.test(count)) {
                requireConsent();
            }
            return write(file);
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot keep the plan; give --work-dir or set TMPDIR: " + Reasons.of(e));
        }
    }

    private void consider(Difference pair, PlanFile file) throws IOException {
        if (pair.isNone() || !chosen.test(pair)) {
            return;
        }
        KeyValue old = pair.before().orElse(KeyValue.getDefaultInstance());
        boolean renewed =
                old.getLease() != 0 && pair.after().filter(now -> now.getLease() != 0).isPresent();
        if (renewed && pair.hasOneValue()) {
            // Its owner has taken a new lease, and the old one is about to end.
            return;
        }
        if (old.getLease() == 0 || leases.computeIfAbsent(old.getLease(), this::exists)) {
            add(pair, file);
        } else if (!pair.hasOneValue() && call.arguments().isOn("ended-leases")) {
            long present = pair.after().map(KeyValue::getLease).orElse(0L);
            add(
                    new Difference(
                            Optional.of(old.toBuilder().setLease(present).build()), pair.after()),
                    file);
        } else if (!pair.hasOneValue()) {
            call.note(
                    "%s is left out, because its lease has ended; --ended-leases brings it back"
                            .formatted(GoQuote.of(pair.key())));
        }
    }

    private boolean exists(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return call.client().stub(LeaseGrpc::newBlockingStub).leaseTimeToLive(request).getTTL()
                >= 0;
    }

    /**
     * Keys come back in the order of their creation, because Kubernetes deletes an object whose
     * owner is missing. A namespace comes last, because until then no controller can create
     * anything in it.
     */
    private void add(Difference change, PlanFile file) throws IOException {
        long turn = Long.MAX_VALUE;
        if (change.before().isPresent()) {
            KeyValue old = change.before().get();
            long created = old.getCreateRevision();
            turn = Namespace.KEY.matcher(old.getKey().toStringUtf8()).matches() ? turn : created;
            // Rather too much: copies of the key, RocksDB's of small values, and the gaps in etcd's
            // pages.
            long value = old.getValue().size();
            bytes +=
                    460
                            + 5L * old.getKey().size()
                            + value
                            + Math.max(Math.min(value, 1024), value / 4);
            if ((marked == null || created < marked.getCreateRevision())
                    && Namespace.isMarked(old)) {
                marked = old;
            }
        }
        String fields = change.before().map(old -> UIDS.apply(old.getValue()).fields()).orElse("");
        var uids = JSON.readTree(fields);
        steps.add(
                new Step(
                        file.add(change),
                        turn,
                        uids.path(UID).asText(""),
                        uids.path(OWNER).asText("")));
        count = count.plus(change);
    }

    private void show(PlanFile file) throws IOException {
        if (count.deleted() > 0) {
            String deleted = RestoreCount.keys(count.deleted());
            call.terminal().alert("This deletes %s that did not exist then.".formatted(deleted));
        }
        for (Step step : steps) {
            call.print(file.read(step.place()).line(true));
        }
        if (marked != null) {
            call.terminal().alert(history.explainMark(marked));
        }
    }

    private void requireRoom(boolean dry) {
        if (bytes == 0 || call.arguments().isOn("force")) {
            return;
        }
        try {
            StatusResponse status = call.client().status();
            long needed = status.getDbSizeInUse() + bytes;
            if (status.getDbSizeQuota() > 0 && needed > status.getDbSizeQuota()) {
                String problem =
                        "nothing was changed: this needs a quota of about %s, and there are %s. Raise --quota-backend-bytes, or a tenant's --quota. Do not compact: the history may have the only copy of these keys. To try anyway, add --force"
                                .formatted(
                                        ByteSize.text(needed),
                                        ByteSize.text(status.getDbSizeQuota()));
                if (!dry) {
                    throw new CommandFailure(problem);
                }
                call.terminal().alert(problem);
            }
        } catch (StatusRuntimeException e) {
            call.note("cannot check that the keys fit into the quota: " + RpcErrors.message(e));
        }
    }

    private void requireConsent() {
        if (!call.terminal().interaction().answers()) {
            throw new CommandFailure(
                    "nothing was changed; without a terminal, add --yes (%s)"
                            .formatted(count.summary(true)));
        }
        if (!call.terminal().confirm(count.question())) {
            throw new CommandFailure("nothing was changed");
        }
    }

    /**
     * Owners come a wave before what they own. Kubernetes' garbage collector remembers deleted
     * owners, and may delete an object again if it sees that before the object's owner.
     */
    private List<List<Step>> waves() {
        steps.sort(Comparator.comparingLong(Step::turn));
        List<List<Step>> waves = new ArrayList<>(List.of(new ArrayList<>()));
        Map<String, Integer> waveOf = new HashMap<>();
        for (Step step : steps) {
            int wave = step.owner.isEmpty() ? 0 : waveOf.getOrDefault(step.owner, -1) + 1;
            if (wave == waves.size()) {
                waves.add(new ArrayList<>());
            }
            waves.get(step.turn == Long.MAX_VALUE ? waves.size() - 1 : wave).add(step);
            waveOf.put(step.uid, wave);
        }
        return waves;
    }

    private int write(PlanFile file) throws IOException {
        var writer = new PlanWriter(call);
        try {
            for (List<Step> wave : waves()) {
                Uninterruptibles.sleepUninterruptibly(
                        Duration.ofSeconds(writer.done.equals(RestoreCount.NONE) ? 0 : 2));
                for (Step step : wave) {
                    writer.add(file.read(step.place()));
                }
                writer.flush();
            }
        } finally {
            call.note(writer.done.summary(false));
        }
        return writer.done.equals(count) ? ExitCodes.OK : ExitCodes.ERROR;
    }
}
