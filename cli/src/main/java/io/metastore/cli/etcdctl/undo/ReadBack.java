package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.output.GoQuote;
import io.metastore.undo.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads the keys of a plan again after they were written, because a controller may have deleted
 * them at once.
 *
 * @param steps in the order of their keys
 */
record ReadBack(Invocation call, List<Step> steps, PlanFile file) {
    /** The time that Kubernetes' controllers get to react. */
    private static final long SETTLE_MILLIS = 3_000;

    private static final int ATTEMPTS = 5;

    /**
     * Names the keys that were written and have not stayed, and returns how many of them are
     * objects of Kubernetes. Other keys may be meant to go at once, like the jobs in a queue.
     */
    int reportLost(Supplier<Iterator<KeyValue>> present, Set<ByteString> skipped)
            throws IOException {
        int objects = 0;
        for (Step step : lost(present)) {
            ByteString key = file.read(step.place()).key();
            if (!skipped.contains(key)) {
                call.note(GoQuote.of(key) + " was written, and then deleted again");
                objects += step.object() == null ? 0 : 1;
            }
        }
        if (objects > 0) {
            call.terminal()
                    .alert(
                            "Stop the program that deletes these keys, and run this command again. Kubernetes deletes an object whose owner is missing.");
        }
        return objects;
    }

    /** The steps whose keys should have come back, and are missing or being deleted. */
    private List<Step> lost(Supplier<Iterator<KeyValue>> present) throws IOException {
        if (steps.stream().anyMatch(step -> step.object() != null)) {
            call.pause(SETTLE_MILLIS);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return compare(present.get());
            } catch (StatusRuntimeException e) {
                if (attempt == ATTEMPTS) {
                    throw new CommandFailure(
                            "the keys were written, but cannot be read again: %s. Check that they have stayed"
                                    .formatted(RpcErrors.message(e)));
                }
                // The member may have failed, or a compaction may have overtaken the read.
                call.disconnect();
                call.pause(1000);
            }
        }
    }

    private List<Step> compare(Iterator<KeyValue> present) throws IOException {
        List<Step> lost = new ArrayList<>();
        KeyValue now = Iterators.getNext(present, null);
        for (Step step : steps) {
            KeyValue written = file.read(step.place()).before().orElse(null);
            if (written == null) {
                continue;
            }
            while (now != null && Difference.BY_KEY.compare(now, written) < 0) {
                now = Iterators.getNext(present, null);
            }
            StoredObject object = step.object();
            if (object != null && object.isDerived()) {
                continue;
            }
            if (now == null
                    || !now.getKey().equals(written.getKey())
                    || (object != null && object.isLost(KubernetesObjects.of(now)))) {
                lost.add(step);
            }
        }
        return lost;
    }
}
