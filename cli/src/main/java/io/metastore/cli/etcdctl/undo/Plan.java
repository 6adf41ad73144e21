package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.LineAnswer;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.text.ByteSize;
import io.metastore.text.Reasons;
import io.metastore.undo.objects.StoredObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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
                            "leased-keys",
                            "Also change or delete keys that have a lease now, and existing Leases of Kubernetes. Two programs may then hold one lock."),
                    Flag.bool(
                            "force",
                            "Begin although the quota seems too small, or the namespace is still being deleted."),
                    Conflicts.OVERRIDE,
                    BackupFlags.WORK_DIR);

    /** The key of a Lease of Kubernetes, which may be encrypted. */
    private static final Pattern LEASE = Pattern.compile(".*/leases/[^/]+/[^/]+");

    private final Invocation call;
    private final History history;
    private final Scope scope;
    private final Past past;
    private final Conflicts conflicts;
    private final Selection selection;
    private final List<Step> steps;
    private final Map<Long, Boolean> leases = new HashMap<>();
    private RestoreCount count = RestoreCount.NONE;
    private long bytes;

    /** How many keys stay as they are because their holders live, and the first one. */
    private long held;

    private ByteString firstHeld = ByteString.EMPTY;

    /** The oldest object that comes back although Kubernetes was deleting it. */
    private @Nullable KeyValue marked;

    Plan(Invocation call, History history, Scope scope, Past past) {
        call.output().requireOneOf("simple", "json");
        this.call = call;
        this.history = history;
        this.scope = scope;
        this.past = past;
        this.selection = new Selection(call, past, history, scope::contains, conflict -> false);
        this.conflicts = selection.conflicts;
        this.steps = selection.steps;
    }

    /**
     * Obeys the {@link #FLAGS} and {@code --yes}, and returns the exit code.
     *
     * @param chosen whether a change is wanted
     * @param asks whether such a plan needs the user's consent
     */
    int run(Predicate<Difference> chosen, Predicate<RestoreCount> asks) {
        try (var file = new PlanFile(BackupFlags.workDirectory(call.arguments()))) {
            read(chosen, file);
            boolean dry = call.arguments().isOn("dry-run");
            if (!dry) {
                requireRoom(false);
            }
            show(file);
            if (dry) {
                requireRoom(true);
            }
            if (dry || count.equals(RestoreCount.NONE)) {
                call.note(count.summary(dry) + conflicts.summary());
                selection.remindOfRestart();
                return dry || conflicts.isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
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

    private void read(Predicate<Difference> chosen, PlanFile file) throws IOException {
        // The current revision comes first, so that it is not older than the other one.
        Iterator<KeyValue> now = scope.keysIn(history.current());
        Iterator<KeyValue> then = scope.keysIn(past);
        if (!now.hasNext() && !then.hasNext()) {
            call.note(
                    "no key begins with %s, neither now nor then; a prefix is no pattern, and a leading / counts"
                            .formatted(GoQuote.of(scope.prefix())));
        }
        for (Difference pair : Difference.pairs(then, now)) {
            if (!pair.isNone() && (chosen.test(pair) || isBeingDeleted(pair))) {
                consider(pair, file);
            } else if (!pair.isUntouched()) {
                selection.keep(pair, file);
            }
        }
        selection.finish(file);
        count = new RestoreCount(selection.links.keptKeys().size(), 0);
        for (Step step : steps) {
            // Adding its owner references writes an object a second time.
            tally(file.read(step.place()), step.handling().laterOwners().isEmpty() ? 1 : 2);
        }
    }

    /**
     * An object that only waits for its finalizers, or for its containers to end, counts as
     * deleted.
     */
    private static boolean isBeingDeleted(Difference pair) {
        StoredObject then = pair.before().map(KubernetesObjects::of).orElse(null);
        return then != null
                && pair.after().map(KubernetesObjects::of).filter(then::isEndingAs).isPresent();
    }

    private void consider(Difference pair, PlanFile file) throws IOException {
        KeyValue old = pair.before().orElse(KeyValue.getDefaultInstance());
        boolean renewed =
                old.getLease() != 0 && pair.after().filter(now -> now.getLease() != 0).isPresent();
        if (renewed && pair.hasOneValue()) {
            // Its owner has taken a new lease, and the old one is about to end.
            return;
        }
        if (isHeld(pair) && !call.arguments().isOn("leased-keys")) {
            firstHeld = held++ == 0 ? pair.key() : firstHeld;
            selection.keep(pair, file);
        } else if (old.getLease() == 0 || leases.computeIfAbsent(old.getLease(), this::exists)) {
            selection.add(pair, file.add(pair));
        } else if (!pair.hasOneValue() && call.arguments().isOn("ended-leases")) {
            long present = pair.after().map(KeyValue::getLease).orElse(0L);
            var change =
                    new Difference(
                            Optional.of(old.toBuilder().setLease(present).build()), pair.after());
            selection.add(change, file.add(change));
        } else if (!pair.hasOneValue()) {
            call.note(
                    "%s is left out, because its lease has ended; --ended-leases brings it back"
                            .formatted(GoQuote.of(pair.key())));
        }
    }

    /** Whether a program may rely on the present key as on a lock. */
    private static boolean isHeld(Difference pair) {
        return pair.after()
                        .filter(
                                now ->
                                        now.getLease() != 0
                                                || (LEASE.matcher(now.getKey().toStringUtf8())
                                                                .matches()
                                                        && KubernetesObjects.of(now) != null))
                        .isPresent()
                && !isBeingDeleted(pair);
    }

    private boolean exists(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return call.client().stub(LeaseGrpc::newBlockingStub).leaseTimeToLive(request).getTTL()
                >= 0;
    }

    private void tally(Difference change, int writes) {
        if (change.before().isPresent()) {
            KeyValue old = change.before().get();
            long created = old.getCreateRevision();

            // Rather too much: copies of the key, RocksDB's of small values, and the gaps in etcd's
            // pages.
            long value = old.getValue().size();
            long each =
                    460
                            + 5L * old.getKey().size()
                            + value
                            + Math.max(Math.min(value, 1024), value / 4);
            bytes += writes * each;
            if ((marked == null || created < marked.getCreateRevision())
                    && Namespace.isMarked(old)) {
                marked = old;
            }
        }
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
        for (ByteString key : selection.links.keptKeys()) {
            call.print(new LineAnswer("~ ", key, Map.of("key", key, "type", "changed")));
        }
        if (held > 0) {
            call.note(
                    "Left alone, because programs may hold them as locks: %s with a lease, such as %s. --leased-keys changes them too."
                            .formatted(RestoreCount.keys(held), GoQuote.of(firstHeld)));
        }
        selection.show();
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

    private int write(PlanFile file) throws IOException {
        var writer = new PlanWriter(call, conflicts, conflicts.requireAddressesStillFree());
        long lost = 0;
        OwnerLinks links = selection.links;
        try {
            writer.writeInWaves(steps, file);
            links.write(file, writer.skipped);
            lost =
                    new ReadBack(call, steps, file)
                            .reportLost(() -> scope.keysIn(history.current()), writer.skipped);
        } finally {
            var kept =
                    new RestoreCount(
                            writer.done.restored() + links.keptDone() - lost,
                            writer.done.deleted());
            call.note(kept.summary(false) + conflicts.summary());
            selection.remindOfRestart();
        }
        return writer.skipped.isEmpty() && links.isComplete() && lost == 0 && conflicts.isEmpty()
                ? ExitCode.OK
                : ExitCode.FAILURE;
    }
}
