package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.KvLimits;
import io.metastore.node.kv.KvService;
import java.util.ArrayList;
import java.util.List;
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

    CompletionStage<Restored> write(Differences differences, Caller caller) {
        return write(differences, 0, caller);
    }

    /**
     * @param done how many of the differences have been written
     */
    private CompletionStage<Restored> write(Differences all, int done, Caller caller) {
        if (done == all.list().size()) {
            return CompletableFuture.completedFuture(restored(all, done, null));
        }
        List<Difference> part = nextPart(all.list().subList(done, all.list().size()));
        return kv.txn(RestoreTxn.of(part), caller)
                .thenCompose(
                        response ->
                                response.getSucceeded()
                                        ? write(all, done + part.size(), caller)
                                        : CompletableFuture.completedFuture(
                                                restored(
                                                        all,
                                                        done,
                                                        RestoreTxn.conflict(part, response))));
    }

    /** As many differences as one transaction may contain, at least one. */
    private List<Difference> nextPart(List<Difference> left) {
        List<Difference> part = new ArrayList<>();
        KvLimits limits = kv.limits();
        long bytes = 0;
        for (Difference difference : left) {
            bytes += difference.bytes();
            if (!part.isEmpty()
                    && (part.size() == limits.txnOpsMax()
                            || bytes > limits.requestBytesMax() / 2)) {
                return part;
            }
            part.add(difference);
        }
        return part;
    }

    /** What a dry run answers. */
    static Restored planned(Differences differences) {
        return restored(differences, differences.list().size(), null);
    }

    private static Restored restored(Differences all, int done, @Nullable ByteString conflict) {
        return new Restored(
                all.seen(),
                all.list().subList(0, done).stream().map(Difference::shown).toList(),
                all.leftOut(),
                conflict,
                conflict == null ? all.next() : all.list().get(done).key());
    }
}
