package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.text.Reasons;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.KeyLayout;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.objects.WriteOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Filters and orders the objects that an import brings to an API server of Kubernetes, with the
 * checks of an undo. An owner can be anywhere in the input, so the objects wait in a file until all
 * of it has been read. Used once, by one thread.
 */
public final class ObjectImport implements AutoCloseable {
    public static final List<Flag> FLAGS = List.of(Conflicts.OVERRIDE, BackupFlags.WORK_DIR);

    private static final String DENIED = "you may not read the keys that the checks need";

    /** Writes keys in batches, and passes each result to {@link ObjectImport#acknowledge}. */
    public interface Writer {
        void put(ByteString key, ByteString value, long line);

        void flush();
    }

    /** Where an object is in the file, and where it was in the input. */
    private record Kept(long place, long line) {}

    private final Invocation call;
    private final boolean overwrite;

    private final KubernetesObjects present;
    private final KeyLayout layout;

    /** The folders in which no API server was found. */
    private final Set<String> otherFolders = new HashSet<>();

    private final NavigableMap<ByteString, Kept> kept =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final Set<ByteString> written = new HashSet<>();
    private final Set<String> reasonsUnchecked = new TreeSet<>();
    private @Nullable PlanFile file;
    private @Nullable Selection selection;
    private long existing;
    private long lost;

    public ObjectImport(Invocation call, boolean overwrite) {
        this.call = call;
        this.overwrite = overwrite;
        // An unknown name is rejected before any key is written.
        var unused = Conflicts.overridden(call);
        this.present = new KubernetesObjects(new ClusterKeys(call, 0));
        var noPast = new KubernetesObjects(prefix -> Collections.emptyIterator());
        this.layout = new KeyLayout(noPast, present);
    }

    /** Keeps a key for {@link #write} if it needs the checks, and returns whether it does. */
    public boolean offer(ByteString key, ByteString value, long line) {
        boolean repeated = kept.containsKey(key);
        if (!repeated
                && (StoredObject.of(value, 0) == null || !isOfApiServer(key.toStringUtf8()))) {
            return false;
        }
        if (overwrite || !repeated) {
            keep(KeyValue.newBuilder().setKey(key).setValue(value).build(), line);
        }
        return true;
    }

    /** Checks and writes the objects that were kept, and names those that it leaves out. */
    public void write(Writer writer) {
        if (file == null) {
            return;
        }
        var history = new History(call, kept.firstKey(), null);
        PlanFile values = file;
        var chosen =
                new Selection(
                        call,
                        prefix -> keptBelow(prefix, values),
                        history,
                        this::writes,
                        this::tolerate);
        selection = chosen;
        try {
            plan(chosen, values, writer);
            chosen.links
                    .keptKeys()
                    .forEach(
                            key ->
                                    call.note(
                                            GoQuote.of(key) + " exists, and gets its owners back"));
            chosen.show();
            writeInWaves(chosen.steps, values, writer);
            chosen.links.write(values, Set.of());
            readBack(chosen.steps, values);
        } catch (IOException e) {
            throw fileFailure(e);
        }
    }

    /** Counts the result of a put if its key was kept, and returns whether it was. */
    public boolean acknowledge(ByteString key, boolean succeeded) {
        if (!kept.containsKey(key)) {
            return false;
        }
        if (succeeded) {
            written.add(key);
        } else {
            existing++;
        }
        return true;
    }

    public void warnOfUnchecked() {
        if (!reasonsUnchecked.isEmpty()) {
            call.terminal()
                    .alert(
                            "warning: not every object of Kubernetes was checked: "
                                    + String.join("; ", reasonsUnchecked));
        }
    }

    public void remindOfRestart() {
        if (selection != null) {
            selection.remindOfRestart();
        }
    }

    /** Whether all objects are in the store, with their owners. */
    public boolean isComplete() {
        return missing() == 0 && (selection == null || selection.links.isComplete());
    }

    public boolean isEmpty() {
        return kept.isEmpty();
    }

    /** How many objects were written and have stayed. */
    public long written() {
        return written.size() - lost;
    }

    public long existing() {
        return existing;
    }

    /** How many objects are left out, deleted again, or still to be written. */
    public long missing() {
        return kept.size() - written() - existing;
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

    /** The layout remembers its answers, so the import's own kube-system does not count. */
    private boolean isOfApiServer(String key) {
        String prefix = layout.placeOf(key).prefix();
        if (prefix.isEmpty()) {
            return false;
        }
        if (layout.isPrefix(prefix)) {
            return true;
        }
        if (otherFolders.add(prefix) && !present.mayRead(prefix + KeyLayout.SYSTEM_NAMESPACE)) {
            reasonsUnchecked.add(DENIED);
        }
        return false;
    }

    private boolean writes(String key) {
        return kept.containsKey(ByteString.copyFromUtf8(key))
                && (overwrite || present.get(key) == null);
    }

    /** The input is the past to which the import returns. */
    private Iterator<KeyValue> keptBelow(ByteString prefix, PlanFile values) {
        return Streams.stream(kept.tailMap(prefix).entrySet().iterator())
                .takeWhile(entry -> entry.getKey().startsWith(prefix))
                .map(
                        entry -> {
                            try {
                                return values.read(entry.getValue().place()).before().orElseThrow();
                            } catch (IOException e) {
                                throw fileFailure(e);
                            }
                        })
                .iterator();
    }

    private boolean tolerate(Conflict conflict) {
        if (conflict.unchecked()) {
            reasonsUnchecked.add(
                    conflict.kind() == Conflict.Kind.ENCRYPTION ? conflict.reason() : DENIED);
        }
        return conflict.unchecked();
    }

    private void keep(KeyValue object, long line) {
        try {
            if (file == null) {
                file = new PlanFile(BackupFlags.workDirectory(call.arguments()));
            }
            long place = file.add(new Difference(Optional.of(object), Optional.empty()));
            kept.put(object.getKey(), new Kept(place, line));
        } catch (IOException e) {
            throw fileFailure(e);
        }
    }

    /**
     * Selects the changes that pass the checks. What has nothing to check goes to the writer at
     * once.
     */
    private void plan(Selection chosen, PlanFile values, Writer writer) throws IOException {

        Iterator<NamedKeys.Read> reads = new NamedKeys(call).read(kept.keySet());
        while (reads.hasNext()) {
            NamedKeys.Read now = reads.next();
            long place = Objects.requireNonNull(kept.get(now.key())).place();
            var change = new Difference(values.read(place).before(), now.value());

            if (now.denied()) {
                reasonsUnchecked.add(DENIED);
                put(change, writer);
            } else if (now.value().isPresent() && !overwrite) {
                chosen.keep(change, values);
                existing++;
            } else if (change.hasOneValue()) {
                chosen.keep(change, values);
                // The put detaches the key from its lease.
                put(change, writer);
            } else {
                chosen.add(change, place);
            }
        }
        writer.flush();
        chosen.finish(values);
    }

    private void writeInWaves(List<Step> steps, PlanFile values, Writer writer) throws IOException {
        long pauseMillis = 0;
        for (List<Step> wave : Step.waves(steps)) {
            call.pause(pauseMillis);
            for (Step step : wave) {
                put(step.toWrite(values), writer);
            }
            writer.flush();
            pauseMillis = WriteOrder.PAUSE_MILLIS;
        }
    }

    private void put(Difference change, Writer writer) {
        long line = Objects.requireNonNull(kept.get(change.key())).line();
        writer.put(change.key(), change.before().orElseThrow().getValue(), line);
    }

    private void readBack(List<Step> steps, PlanFile values) throws IOException {
        List<Step> done = new ArrayList<>();
        List<ByteString> keys = new ArrayList<>();
        for (Step step : steps) {
            ByteString key = values.read(step.place()).key();
            if (written.contains(key)) {
                done.add(step);
                keys.add(key);
            }
        }
        lost = new ReadBack(call, done, values).reportLost(() -> presentAmong(keys), Set.of());
    }

    private Iterator<KeyValue> presentAmong(List<ByteString> keys) {
        return Streams.stream(new NamedKeys(call).read(keys))
                .flatMap(read -> read.value().stream())
                .iterator();
    }

    private static CommandFailure fileFailure(IOException e) {
        return new CommandFailure(
                "cannot keep Kubernetes' objects for their checks; give --work-dir or set TMPDIR: "
                        + Reasons.of(e));
    }
}
