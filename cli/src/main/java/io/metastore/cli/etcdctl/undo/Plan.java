package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.etcdctl.undo.Differences.Difference;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.output.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What brings a prefix back to the keys of the past. It is counted, shown and carried out against
 * one revision of the cluster, so nothing changes that the user has not seen. Used once.
 */
final class Plan {
    /** Below the default limits of a transaction. */
    private static final int BATCH_KEYS = 100;

    private static final int BATCH_BYTES = 512 * 1024;

    private static final Set<String> TOO_LARGE =
            Set.of(EtcdError.TOO_MANY_OPS.message(), EtcdError.REQUEST_TOO_LARGE.message());

    private final Invocation call;
    private final KeyRange range;
    private final ByteString prefix;
    private final Supplier<Iterator<KeyValue>> past;
    private final boolean onlyDeleted;
    private final Map<Long, Boolean> leases = new HashMap<>();
    private long seen;
    private RestoreCount done = RestoreCount.NONE;
    private int code = ExitCodes.OK;

    /**
     * @param onlyDeleted whether the keys that exist stay as they are
     */
    Plan(
            Invocation call,
            ByteString prefix,
            Supplier<Iterator<KeyValue>> past,
            boolean onlyDeleted) {
        call.output().requireOneOf("simple", "json");
        this.call = call;
        this.prefix = prefix;
        this.range = KeyRange.prefix(prefix);
        this.past = past;
        this.onlyDeleted = onlyDeleted;
    }

    /**
     * Obeys {@code --dry-run} and {@code --yes}, and returns the exit code.
     *
     * @param asks whether such a plan needs the user's consent
     */
    int run(Predicate<RestoreCount> asks) {
        RestoreCount count = RestoreCount.NONE;
        for (Iterator<Difference> all = differences(); all.hasNext(); ) {
            count = count.plus(all.next());
        }
        if (count.deleted() > 0) {
            String deleted = RestoreCount.keys(count.deleted());
            call.terminal().alert("This deletes %s that did not exist then.".formatted(deleted));
        }
        differences().forEachRemaining(this::show);
        boolean dry = call.arguments().isOn("dry-run");
        if (count.equals(RestoreCount.NONE)
                && !new KeyPages(call.client(), range, seen, false).hasNext()) {
            call.note(
                    "no key begins with %s, neither now nor then; a prefix is no pattern, and a leading / counts"
                            .formatted(GoQuote.of(prefix)));
        }
        if (dry || count.equals(RestoreCount.NONE)) {
            call.note(count.summary(dry));
            return ExitCodes.OK;
        }
        if (!call.arguments().isOn("yes") && asks.test(count)) {
            requireConsent(count);
        }
        try {
            writeAll();
        } finally {
            call.note(done.summary(false));
        }
        return code;
    }

    private void requireConsent(RestoreCount count) {
        if (!call.terminal().interaction().answers()) {
            throw new CommandFailure(
                    "nothing was changed; without a terminal, add --yes (%s)"
                            .formatted(count.summary(true)));
        }
        if (!call.terminal().confirm(count.question())) {
            throw new CommandFailure("nothing was changed");
        }
    }

    private Iterator<Difference> differences() {
        // The current revision comes first, so that it is not older than the other one.
        var now = new KeyPages(call.client(), range, seen, false);
        seen = now.revision();
        return Iterators.filter(
                new Differences(past.get(), now),
                difference -> !onlyDeleted || difference.after().isEmpty());
    }

    private void show(Difference difference) {
        call.print(difference.line(true));
        if (difference.before().filter(old -> old.getLease() != 0).isPresent()
                && lease(difference) == 0) {
            call.note(
                    "the lease of %s has ended, so the key will stay until it is deleted"
                            .formatted(GoQuote.of(difference.key())));
        }
    }

    /** A key that had a lease gets that one, or else keeps its present one. */
    private long lease(Difference difference) {
        long old = difference.before().map(KeyValue::getLease).orElse(0L);
        return old == 0 || leases.computeIfAbsent(old, this::exists)
                ? old
                : difference.after().map(KeyValue::getLease).orElse(0L);
    }

    private boolean exists(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return call.client().stub(LeaseGrpc::newBlockingStub).leaseTimeToLive(request).getTTL()
                >= 0;
    }

    private void writeAll() {
        List<Difference> batch = new ArrayList<>();
        long bytes = 0;
        for (Iterator<Difference> all = differences(); all.hasNext(); ) {
            Difference next = all.next();
            long size =
                    2L * next.key().size()
                            + next.before().map(old -> old.getValue().size()).orElse(0);
            if (!batch.isEmpty() && (batch.size() == BATCH_KEYS || bytes + size > BATCH_BYTES)) {
                write(batch);
                batch.clear();
                bytes = 0;
                call.terminal().prompt(done.summary(false) + "\r");
            }
            batch.add(next);
            bytes += size;
        }
        write(batch);
    }

    /** Halves a batch that fails, so that a key that has changed holds up no other. */
    private void write(List<Difference> batch) {
        if (commit(batch)) {
            batch.forEach(difference -> done = done.plus(difference));
        } else if (batch.size() > 1) {
            write(batch.subList(0, batch.size() / 2));
            write(batch.subList(batch.size() / 2, batch.size()));
        } else {
            code = ExitCodes.ERROR;
            call.note(GoQuote.of(batch.get(0).key()) + " has just changed again");
        }
    }

    /** Returns whether the keys and their leases were still as they had been read. */
    private boolean commit(List<Difference> batch) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (Difference difference : batch) {
            ByteString key = difference.key();
            txn.addCompareBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(difference.after().map(KeyValue::getModRevision).orElse(0L));
            var operation = txn.addSuccessBuilder();
            if (difference.before().isPresent()) {
                ByteString value = difference.before().get().getValue();
                operation
                        .getRequestPutBuilder()
                        .setKey(key)
                        .setValue(value)
                        .setLease(lease(difference));
            } else {
                operation.getRequestDeleteRangeBuilder().setKey(key);
            }
        }
        try {
            return call.kv().txn(txn.build()).getSucceeded();
        } catch (StatusRuntimeException e) {
            String reason = String.valueOf(e.getStatus().getDescription());
            if (reason.equals(EtcdError.LEASE_NOT_FOUND.message())
                    || (batch.size() > 1 && TOO_LARGE.contains(reason))) {
                return false;
            }
            throw e;
        }
    }
}
