package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.kubernetes.Conflict;
import io.metastore.kubernetes.StoredObject;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Imports objects of Kubernetes with the checks and in the order of an undo. An owner can be
 * anywhere in the input, so the objects wait in a file until all of it has been read. Used once, by
 * one thread.
 */
public final class ObjectImport implements AutoCloseable {
    public static final List<Flag> FLAGS = List.of(Conflicts.OVERRIDE, BackupFlags.WORK_DIR);

    private final Invocation call;
    private final boolean overwrite;
    private final Set<Conflict.Kind> overridden;
    private final Past present;

    /**
     * By top-level folder, such as {@code /registry/}, whether Kubernetes used it before the
     * import.
     */
    private final Map<String, Boolean> foldersInUse = new HashMap<>();

    /** By key, where its value is in the file. */
    private final NavigableMap<ByteString, Long> places =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());

    private @Nullable PlanFile file;
    private long written;
    private long existing;

    public ObjectImport(Invocation call, boolean overwrite) {
        this.call = call;
        this.overwrite = overwrite;
        this.overridden = Conflicts.overridden(call);
        this.present = new ClusterKeys(call, 0);
    }

    /** Keeps a key for {@link #write} if it needs the checks, and returns whether it does. */
    public boolean offer(ByteString key, ByteString value) {
        boolean repeated = places.containsKey(key);
        if (!repeated && (StoredObject.of(value, 0) == null || !isInUse(key.toStringUtf8()))) {
            return false;
        }
        if (overwrite || !repeated) {
            keep(KeyValue.newBuilder().setKey(key).setValue(value).build());
        }
        return true;
    }

    /** Checks and writes the objects that were kept, and names those that it leaves out. */
    public void write() {
        if (file == null) {
            return;
        }
        var conflicts =
                new Conflicts(
                        call, present, new History(call, places.firstKey(), null), overridden);
        try {
            List<Step> steps = plan(conflicts, file);
            conflicts.show();
            if (!steps.isEmpty()) {
                carryOut(steps, conflicts, file);
            }
        } catch (IOException e) {
            throw fileFailure(e);
        }
    }

    /** How many objects were written and have stayed. */
    public long written() {
        return written;
    }

    public long existing() {
        return existing;
    }

    /** How many objects are left out, deleted again, or still to be written. */
    public long missing() {
        return places.size() - written - existing;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw fileFailure(e);
        }
    }

    /** Without any object, a folder has nothing to harm, and no encryption key to compare with. */
    private boolean isInUse(String key) {
        int slash = key.indexOf('/', 1);
        return foldersInUse.computeIfAbsent(
                slash < 0 ? key : key.substring(0, slash + 1),
                new KubernetesObjects(present)::mayHaveAny);
    }

    private void keep(KeyValue object) {
        try {
            if (file == null) {
                file = new PlanFile(BackupFlags.workDirectory(call.arguments()));
            }
            places.put(
                    object.getKey(),
                    file.add(new Difference(Optional.of(object), Optional.empty())));
        } catch (IOException e) {
            throw fileFailure(e);
        }
    }

    private List<Step> plan(Conflicts conflicts, PlanFile changes) throws IOException {
        List<Step> steps = new ArrayList<>();
        for (Map.Entry<ByteString, Long> place : places.entrySet()) {
            var change =
                    new Difference(
                            changes.read(place.getValue()).before(), present.get(place.getKey()));
            StoredObject object = change.before().map(KubernetesObjects::of).orElse(null);
            if (change.hasOneValue() || (change.after().isPresent() && !overwrite)) {
                conflicts.skip(change);
                existing++;
            } else if (conflicts.admit(change, object)) {
                steps.add(Step.of(changes.add(change), change, object));
            }
        }
        conflicts.removeOrphans(steps, changes);
        return steps;
    }

    private void carryOut(List<Step> steps, Conflicts conflicts, PlanFile changes)
            throws IOException {
        var writer =
                new PlanWriter(
                        call,
                        conflicts,
                        conflicts.checkServices(),
                        failure -> {
                            throw failure;
                        });
        try {
            writer.writeInWaves(steps, changes);
        } finally {
            written = writer.done.restored();
        }
        written -= new ReadBack(call, steps, changes).reportLost(this::readAgain, writer.skipped);
    }

    /** Key by key, because the user may not be allowed to read those in between. */
    private Iterator<KeyValue> readAgain() {
        return places.keySet().stream().map(present::get).flatMap(Optional::stream).iterator();
    }

    private static CommandFailure fileFailure(IOException e) {
        return new CommandFailure(
                "cannot keep Kubernetes' objects for their checks; give --work-dir or set TMPDIR: "
                        + Reasons.of(e));
    }
}
