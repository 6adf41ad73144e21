package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.Handling;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one step put back, or would put back. The keys of a step are written in transactions of
 * limited size, so it is not atomic as a whole.
 *
 * @param seen the revision that the keys were compared with. Further steps name it, so that a
 *     change by another client is a conflict
 * @param keys the keys that were changed, in order. For a dry run, those that would be
 * @param leftOut the keys that stay as they are, because putting them back would do harm
 * @param restricted whether keys were passed over that the caller may not read or write
 * @param conflict a key that was changed after {@code seen}, a service that was written after the
 *     check of addresses, or null. The step has ended there
 * @param next where the next step begins, or null if nothing is left. After a conflict, this is the
 *     first key that was not put back
 */
public record Restored(
        long seen,
        List<Key> keys,
        List<LeftOut> leftOut,
        List<Advice> advice,
        boolean restricted,
        @Nullable ByteString conflict,
        @Nullable ByteString next) {
    /** Copies the lists. */
    public Restored {
        keys = List.copyOf(keys);
        leftOut = List.copyOf(leftOut);
        advice = List.copyOf(advice);
    }

    /** With a conflict at a key, unless that is null or the step has a conflict already. */
    Restored interruptedAt(@Nullable ByteString key) {
        return key == null || conflict != null
                ? this
                : new Restored(seen, keys, leftOut, advice, restricted, key, key);
    }

    /** A key whose object is missing, according to a dry run; null if there is none. */
    @Nullable ByteString firstLoss() {
        return Stream.concat(keys.stream(), leftOut.stream().map(LeftOut::change))
                .filter(Key::isLoss)
                .map(Key::key)
                .findFirst()
                .orElse(null);
    }

    /** With the keys of an earlier attempt. */
    Restored after(Restored earlier) {
        return new Restored(
                seen,
                Stream.concat(earlier.keys.stream(), keys.stream()).toList(),
                leftOut,
                advice,
                restricted,
                conflict,
                next);
    }

    /**
     * A key that was put back.
     *
     * @param deleted whether it was deleted, because it did not exist at the earlier revision
     * @param valueBytes the size of the value that it got
     * @param leaseEnded whether it had a lease, and has none now
     * @param kubernetes null unless it gets an object of Kubernetes
     */
    public record Key(
            ByteString key,
            boolean deleted,
            int valueBytes,
            boolean leaseEnded,
            @Nullable Kubernetes kubernetes) {
        /** Whether its object was lost, and is not one that Kubernetes removes in any case. */
        boolean isLoss() {
            return kubernetes != null
                    && kubernetes.lost()
                    && !kubernetes.derived()
                    && !kubernetes.beingDeleted();
        }

        Handling handling() {
            return kubernetes == null ? Handling.PLAIN : kubernetes.handling();
        }
    }

    /**
     * An object of Kubernetes that comes back.
     *
     * @param lost whether it had been deleted or marked for deletion, and not just changed
     * @param nodePort whether it has a node port, which Kubernetes counts as free for a while
     * @param beingDeleted whether Kubernetes had already begun to delete it at the earlier revision
     * @param uid empty if the object cannot be read
     * @param owners their UIDs
     * @param derived whether Kubernetes may replace it without any loss
     */
    public record Kubernetes(
            boolean lost,
            boolean nodePort,
            boolean beingDeleted,
            String uid,
            List<String> owners,
            boolean derived,
            Handling handling) {}

    /**
     * A change that is not made.
     *
     * @param absent whether its object counts as a missing owner
     */
    public record LeftOut(Key change, Conflict conflict, boolean absent) {}
}
