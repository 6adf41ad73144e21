package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.kv.KvService;
import io.metastore.undo.AddressGuard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Writes differences in one guarded transaction after the other, and stops at the first conflict.
 * Any thread.
 */
public final class Restorer {
    private final KvService kv;

    public Restorer(KvService kv) {
        this.kv = kv;
    }

    CompletionStage<Restored> carryOut(Differences all, RestoreRequest.Mode mode, Caller caller) {
        if (mode == RestoreRequest.Mode.DRY_RUN) {
            return CompletableFuture.completedFuture(restored(all, all.list().size(), null));
        }
        if (mode == RestoreRequest.Mode.COMPLETE && !all.leftOut().isEmpty()) {
            return CompletableFuture.completedFuture(restored(all, 0, null));
        }
        return write(all, 0, caller);
    }

    /**
     * @param done how many of the differences have been written
     */
    private CompletionStage<Restored> write(Differences all, int done, Caller caller) {
        if (done == all.list().size()) {
            return CompletableFuture.completedFuture(restored(all, done, null));
        }
        AddressGuard guard = all.guard();
        List<Difference> part = nextPart(all.list().subList(done, all.list().size()), guard);
        List<ByteString> keys = part.stream().map(Difference::key).toList();
        return kv.txn(guard.protect(RestoreTxn.of(part), keys), caller)
                .thenCompose(
                        response -> {
                            if (response.getSucceeded()) {
                                guard.advance(response, keys);
                                return write(all, done + part.size(), caller);
                            }
                            ByteString changed =
                                    guard.changedService(response, keys)
                                            .orElseGet(() -> RestoreTxn.conflict(part, response));
                            return CompletableFuture.completedFuture(restored(all, done, changed));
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

    private static Restored restored(Differences all, int done, @Nullable ByteString conflict) {
        return new Restored(
                all.seen(),
                all.list().subList(0, done).stream().map(Difference::shown).toList(),
                all.leftOut(),
                all.restricted(),
                conflict,
                conflict == null ? all.next() : all.list().get(done).key());
    }
}
