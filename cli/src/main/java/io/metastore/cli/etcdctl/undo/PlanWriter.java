package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.output.GoQuote;
import io.metastore.client.grpc.Failover;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.WriteOrder;
import io.metastore.undo.plan.AddressGuard;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes the changes of a plan in transactions, each only if its key is still as it was read. Used
 * once.
 */
final class PlanWriter {
    /** Below the default limits of a transaction. */
    private static final int BATCH_KEYS = 100;

    private static final int BATCH_BYTES = 512 * 1024;
    private static final int PATIENCE_SECONDS = 60;
    private static final int SERVICE_CHECKS_MAX = 50;

    private static final Set<String> TOO_LARGE =
            Set.of(EtcdError.TOO_MANY_OPS.message(), EtcdError.REQUEST_TOO_LARGE.message());

    private static final String UNFINISHED =
"""
%s
Some keys are not back yet. Do not compact: the history may have their only copy.
If the quota is full, raise it and run metastore alarm disarm.""";

    private final Invocation call;
    private final Conflicts conflicts;
    private Conflicts.ServiceCheck services;
    private final List<Difference> waiting = new ArrayList<>();
    private long waitingBytes;
    RestoreCount done = RestoreCount.NONE;

    /**
     * The keys that were not written, because somebody else had changed them or taken their
     * address.
     */
    final Set<ByteString> skipped = new HashSet<>();

    PlanWriter(Invocation call, Conflicts conflicts, Conflicts.ServiceCheck services) {
        this.call = call;
        this.conflicts = conflicts;
        this.services = services;
    }

    void writeInWaves(List<Step> steps, PlanFile file) throws IOException {
        Set<String> heldOwners = new HashSet<>();
        for (List<Step> wave : Step.waves(steps)) {
            call.pause(done.equals(RestoreCount.NONE) ? 0 : WriteOrder.PAUSE_MILLIS);
            for (Step step : wave) {
                Difference change = step.toWrite(file);
                if (heldOwners.contains(step.handling().uid())) {
                    skipped.add(change.key());
                    call.note(
                            GoQuote.of(change.key())
                                    + " is left out, because its controller would replace what has not come back. Run this command again");
                } else {
                    add(change);
                }
            }
            flush();
            heldOwners.addAll(ownersOfSkipped(wave, file));
        }
    }

    /** A stateful set must not return if its claim has not: it would create an empty one. */
    private List<String> ownersOfSkipped(List<Step> wave, PlanFile file) throws IOException {
        List<String> uids = new ArrayList<>();
        for (Step step : wave) {
            if (!skipped.isEmpty()
                    && step.handling().lost()
                    && skipped.contains(file.read(step.place()).key())) {
                uids.addAll(step.handling().laterUids());
            }
        }
        return uids;
    }

    private void add(Difference next) {
        long size =
                3L * next.key().size() + next.before().map(old -> old.getValue().size()).orElse(0);
        if (!waiting.isEmpty()
                && (waiting.size() == BATCH_KEYS || waitingBytes + size > BATCH_BYTES)) {
            flush();
            call.terminal().prompt(done.summary(false) + "\r");
        }
        waiting.add(next);
        waitingBytes += size;
    }

    private void flush() {
        if (!waiting.isEmpty()) {
            write(waiting);
        }
        waiting.clear();
        waitingBytes = 0;
    }

    /** Halves a batch that fails, so that a key that has changed holds up no other. */
    private void write(List<Difference> batch) {
        if (commit(batch)) {
            batch.forEach(difference -> done = done.plus(difference));
        } else if (batch.size() > 1) {
            write(batch.subList(0, batch.size() / 2));
            write(batch.subList(batch.size() / 2, batch.size()));
        } else {
            ByteString key = batch.get(0).key();
            skipped.add(key);
            Conflict conflict = services.conflicts().get(key);
            String why =
                    conflict == null
                            ? "has just changed again"
                            : "has a new conflict: " + conflict.reason();
            call.note(GoQuote.of(key) + " " + why);
        }
    }

    /**
     * Returns whether the keys are now as planned. An attempt without a response may have done
     * that.
     */
    private boolean commit(List<Difference> batch) {
        Instant end = Instant.now().plusSeconds(PATIENCE_SECONDS);
        while (true) {
            try {
                return attempt(batch);
            } catch (StatusRuntimeException e) {
                String reason = String.valueOf(e.getStatus().getDescription());
                if (reason.equals(EtcdError.LEASE_NOT_FOUND.message())
                        || (batch.size() > 1 && TOO_LARGE.contains(reason))) {
                    return false;
                }
                if (Failover.isOfMember(e.getStatus()) && Instant.now().isBefore(end)) {
                    call.reconnectAfter(e);
                } else if (isBusy(e) && Instant.now().isBefore(end)) {
                    call.pause(1000);
                } else {
                    askAgain(e);
                }
            }
        }
    }

    /** Checks the addresses again whenever another client has written a service. */
    private boolean attempt(List<Difference> batch) {
        List<ByteString> keys = batch.stream().map(Difference::key).toList();
        for (int checks = 0; checks < SERVICE_CHECKS_MAX; checks++) {
            if (keys.stream().anyMatch(services.conflicts()::containsKey)) {
                return false;
            }
            AddressGuard guard = services.guard();
            TxnResponse response = call.kv().txn(guard.protect(txn(batch), keys));
            if (response.getSucceeded()) {
                guard.advance(response, keys);
                return true;
            }
            if (guard.changedService(response, keys).isEmpty()) {
                List<KeyValue> now = response.getResponses(0).getResponseRange().getKvsList();
                return batch.size() == 1
                        && new Difference(batch.get(0).before(), now.stream().findAny()).isNone();
            }
            services = conflicts.checkServices();
        }
        throw new CommandFailure(
                "some keys are not back yet, because services change faster than their addresses can be checked. Stop the program that writes them, or add --override address, and run this command again");
    }

    /** The member, or the tenant's rate, asks to wait. */
    static boolean isBusy(StatusRuntimeException e) {
        return e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
                && !EtcdError.NO_SPACE.message().equals(e.getStatus().getDescription());
    }

    private void askAgain(StatusRuntimeException failure) {
        String problem = UNFINISHED.formatted(RpcErrors.message(failure));
        String question = problem + " The plan is kept while this command waits. Try again?";
        boolean asks = call.terminal().interaction().answers() && !call.arguments().isOn("yes");
        if (!asks || !call.terminal().confirm(question)) {
            // Without a cause, for which the usual remedy would be a compaction.
            throw new CommandFailure(problem + " Then run this command again.");
        }
    }

    static TxnRequest txn(List<Difference> batch) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (Difference difference : batch) {
            ByteString key = difference.key();
            txn.addCompareBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setModRevision(difference.after().map(KeyValue::getModRevision).orElse(0L));
            if (difference.before().isPresent()) {
                KeyValue old = difference.before().get();
                var put = txn.addSuccessBuilder().getRequestPutBuilder();
                put.setKey(key).setValue(old.getValue()).setLease(old.getLease());
            } else {
                txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
            }
        }
        txn.addFailureBuilder().getRequestRangeBuilder().setKey(batch.get(0).key());
        return txn.build();
    }
}
