package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.kv.KvService;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.traffic.Target;
import io.metastore.undo.objects.WriteOrder;
import io.metastore.undo.plan.AddressGuard;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes differences in one guarded transaction after the other, and stops at the first conflict.
 * Objects of Kubernetes are written in waves, and then get their owner references. Any thread.
 */
public final class Restorer {
    /** Controllers write to the objects that have just come back. */
    private static final int LINK_ATTEMPTS_MAX = 20;

    private final KvService kv;
    private final TaskScheduler timer;
    private final LongSupplier wallMillis;

    public Restorer(KvService kv, TaskScheduler timer, LongSupplier wallMillis) {
        this.kv = kv;
        this.timer = timer;
        this.wallMillis = wallMillis;
    }

    CompletionStage<Restored> restore(RestoreRequest request, StateReader reader, Caller caller) {
        if (request.mode() == RestoreRequest.Mode.LINK) {
            return link(request, reader, caller, LINK_ATTEMPTS_MAX);
        }
        return step(request, reader, caller)
                .thenCompose(done -> finish(done, request, reader, caller));
    }

    /** Adds the references that a step has left out, and checks that its objects have stayed. */
    private CompletionStage<Restored> finish(
            Restored done, RestoreRequest request, StateReader reader, Caller caller) {
        List<ByteString> unlinked = unlinked(done);
        if (request.mode() == RestoreRequest.Mode.DRY_RUN || unlinked.isEmpty()) {
            return CompletableFuture.completedFuture(done);
        }
        RestoreRequest linking = request.followUp(RestoreRequest.Mode.LINK, unlinked);
        RestoreRequest checking =
                request.followUp(
                        RestoreRequest.Mode.DRY_RUN,
                        done.keys().stream()
                                .filter(Restored.Key::isLoss)
                                .map(Restored.Key::key)
                                .toList());
        return timer.pause(WriteOrder.PAUSE_MILLIS, caller.executor())
                .thenCompose(over -> link(linking, reader, caller, LINK_ATTEMPTS_MAX))
                .thenApply(linked -> done.interruptedAt(linked.next()))
                .thenCompose(
                        linked ->
                                step(checking, reader, caller)
                                        .thenApply(
                                                again -> linked.interruptedAt(again.firstLoss())));
    }

    private CompletionStage<Restored> step(
            RestoreRequest request, StateReader reader, Caller caller) {
        Instant time = Instant.ofEpochMilli(wallMillis.getAsLong());
        CompletionStage<Differences> differences =
                reader.read(
                        Target.of(request.key(), request.rangeEnd()),
                        false,
                        caller,
                        (txn, room) ->
                                new DifferenceReader(txn, request, caller, room, time).read());
        return differences.thenCompose(found -> carryOut(found, request.mode(), caller));
    }

    private CompletionStage<Restored> link(
            RestoreRequest request, StateReader reader, Caller caller, int attempts) {
        return step(request, reader, caller)
                .thenCompose(
                        done -> {
                            ByteString next = done.next();
                            return next == null || attempts == 1
                                    ? CompletableFuture.completedFuture(done)
                                    : link(request.resumedAt(next), reader, caller, attempts - 1)
                                            .thenApply(rest -> rest.after(done));
                        });
    }

    /** The keys that a step has written before an owner that it has written too. */
    private static List<ByteString> unlinked(Restored done) {
        Set<String> uids =
                done.keys().stream().map(key -> key.handling().uid()).collect(Collectors.toSet());
        return done.keys().stream()
                .filter(key -> key.handling().laterUids().stream().anyMatch(uids::contains))
                .map(Restored.Key::key)
                .toList();
    }

    CompletionStage<Restored> carryOut(Differences all, RestoreRequest.Mode mode, Caller caller) {
        if (mode == RestoreRequest.Mode.DRY_RUN) {
            return CompletableFuture.completedFuture(restored(all, List.of(), null));
        }
        if (mode == RestoreRequest.Mode.COMPLETE && !all.leftOut().isEmpty()) {
            return CompletableFuture.completedFuture(restored(all, List.of(all.list()), null));
        }
        return write(all, WriteOrder.waves(all.list(), Difference::handling), caller);
    }

    /**
     * @param waves what is left to write; a transaction removes its part
     */
    private CompletionStage<Restored> write(
            Differences all, List<List<Difference>> waves, Caller caller) {
        if (waves.stream().allMatch(List::isEmpty)) {
            return CompletableFuture.completedFuture(restored(all, waves, null));
        }
        List<Difference> wave = waves.get(0);
        if (wave.isEmpty()) {
            return timer.pause(WriteOrder.PAUSE_MILLIS, caller.executor())
                    .thenCompose(over -> write(all, waves.subList(1, waves.size()), caller));
        }
        AddressGuard guard = all.guard();
        List<Difference> part = nextPart(wave, guard);
        List<ByteString> keys = part.stream().map(Difference::key).toList();
        return kv.txn(guard.protect(RestoreTxn.of(part), keys), caller)
                .thenCompose(
                        response -> {
                            if (response.getSucceeded()) {
                                guard.advance(response, keys);
                                wave.subList(0, part.size()).clear();
                                return write(all, waves, caller);
                            }
                            ByteString changed =
                                    guard.changedService(response, keys)
                                            .orElseGet(() -> RestoreTxn.conflict(part, response));
                            return CompletableFuture.completedFuture(restored(all, waves, changed));
                        });
    }

    /** As many differences as one transaction may contain, at least one. */
    private List<Difference> nextPart(List<Difference> left, AddressGuard guard) {
        List<Difference> part = new ArrayList<>();
        KvLimits limits = kv.limits();
        Set<ByteString> guarded = new HashSet<>();
        long bytes = 0;
        for (Difference difference : left) {
            bytes += difference.bytes();
            guarded.addAll(guard.foldersOf(List.of(difference.key())));
            if (!part.isEmpty()
                    && (part.size() + guarded.size() >= limits.txnOpsMax()
                            || bytes > limits.requestBytesMax() / 2)) {
                return part;
            }
            part.add(difference);
        }
        return part;
    }

    private static Restored restored(
            Differences all, List<List<Difference>> unwritten, @Nullable ByteString conflict) {
        var left = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        unwritten.forEach(wave -> wave.forEach(difference -> left.add(difference.key())));
        // Objects that were written before their owners are not finished either.
        ByteString next =
                conflict == null
                        ? all.next()
                        : all.list().stream()
                                .filter(
                                        one ->
                                                left.contains(one.key())
                                                        || !one.handling().laterOwners().isEmpty())
                                .findFirst()
                                .orElseThrow()
                                .key();
        return new Restored(
                all.seen(),
                all.list().stream()
                        .filter(one -> !left.contains(one.key()))
                        .map(Difference::shown)
                        .toList(),
                all.leftOut(),
                all.advice(),
                all.restricted(),
                conflict,
                next);
    }
}
