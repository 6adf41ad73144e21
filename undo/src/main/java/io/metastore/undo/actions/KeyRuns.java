package io.metastore.undo.actions;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.store.Revisions;
import io.metastore.undo.store.Workspace;
import io.metastore.undo.versions.KeyChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Finds the actions among keys that are no objects. A run has the deletions, or the writes, of one
 * folder that follow each other without a pause. Runs below one topmost folder are one action if
 * one follows the other, or if they begin together. So a queue that is always busy does not take in
 * an accident beside it. It keeps nothing for each key. Used once.
 */
final class KeyRuns {

    /** Runs of different sorts are never one action. */
    private record Sort(ByteString top, boolean deletes, boolean leased) {}

    private record Place(Sort sort, ByteString folder) {}

    private static final class Run {
        final Sort sort;
        final ByteString key;
        final When first;
        final Revisions revisions = new Revisions();
        When last;

        /** The beginning of the last run that has joined it. */
        When latestStart;

        ByteString folder;
        Action.Count count = new Action.Count(0, 0, 0);
        boolean matches;

        Run(Sort sort, KeyChange change) {
            this.sort = sort;
            key = change.key();
            folder = key;
            first = When.of(change);
            last = first;
            latestStart = first;
        }

        void add(Run other) {
            revisions.addAll(other.revisions);
            last = Collections.max(List.of(last, other.last));
            folder = common(folder, other.folder);
            count = count.plus(other.count);
            matches |= other.matches;
        }

        boolean isContinuedBy(Run next) {
            When.Pause pause = When.Pause.OF_KEYS;
            return next.first.revision() > last.revision()
                    ? pause.joins(last, next.first)
                    : pause.joins(latestStart, next.first)
                            && pause.joins(next.last, last)
                            && pause.joins(last, next.last);
        }
    }

    private static final long RUN_BYTES = 400;

    private final Filter filter;
    private final Workspace workspace;
    private final Set<ByteString> leased = new HashSet<>();

    /** The changes of the revision that is being read, by their topmost folder. */
    private final Map<ByteString, Run> ofRevision = new LinkedHashMap<>();

    private final Map<Place, Run> open = new HashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private long revision;

    KeyRuns(Filter filter, Workspace workspace) {
        this.filter = filter;
        this.workspace = workspace;
    }

    /** Up to the first slash that follows a name; empty if there is none. */
    static ByteString topFolder(ByteString key) {
        String name = key.toString(StandardCharsets.ISO_8859_1);
        return key.substring(0, name.indexOf('/', 1) + 1);
    }

    void add(KeyChange change) {
        if (change.revision() != revision) {
            endRevision();
            revision = change.revision();
        }
        KeyValue after = change.after();
        ByteString key = change.key();
        boolean hasLease = after == null ? leased.remove(key) : after.getLease() != 0;
        if (after != null && hasLease && leased.add(key)) {
            workspace.takeHeap(64L + key.size());
        } else if (after != null && !hasLease) {
            leased.remove(key);
        }
        ByteString top = topFolder(key);
        Run run = ofRevision.get(top);
        // A transaction is never divided. It counts as a deletion if it has one, and as leased if
        // all its keys are.
        var sort =
                new Sort(
                        top,
                        after == null || (run != null && run.sort.deletes),
                        hasLease && (run == null || run.sort.leased));
        if (run == null || !run.sort.equals(sort)) {
            var sorted = new Run(sort, change);
            Optional.ofNullable(run).ifPresent(sorted::add);
            sorted.revisions.add(revision);
            run = sorted;
            ofRevision.put(top, run);
        }
        boolean created = after != null && after.getCreateRevision() == revision;
        run.count =
                run.count.plus(
                        new Action.Count(
                                after == null ? 1 : 0,
                                after != null && !created ? 1 : 0,
                                created ? 1 : 0));
        run.folder = common(run.folder, key);
        run.matches |= filter.changes().test(change) && filter.manager().isEmpty();
    }

    private void endRevision() {
        for (Run next : ofRevision.values()) {
            if (next.sort.leased && !filter.housekeeping()) {
                continue;
            }
            var place = new Place(next.sort, parent(next.folder));
            Run run = open.get(place);
            if (run != null && When.Pause.OF_KEYS.joins(run.last, next.first)) {
                workspace.takeHeap(
                        run.revisions.contains(next.first.revision() - 1) ? 0 : RUN_BYTES / 4);
                run.add(next);
            } else {
                workspace.takeHeap(RUN_BYTES);
                open.put(place, next);
                runs.add(next);
            }
        }
        ofRevision.clear();
    }

    /** Passes on each action, and whether the filter wants it. */
    void finish(BiConsumer<Action, Boolean> found) {
        endRevision();
        Map<Sort, List<Run>> recent = new HashMap<>();
        List<Run> joined = new ArrayList<>();
        for (Run run : runs) {
            List<Run> candidates = recent.computeIfAbsent(run.sort, sort -> new ArrayList<>());
            candidates.removeIf(earlier -> !When.Pause.OF_KEYS.joins(earlier.last, run.first));
            Run earlier =
                    Lists.reverse(candidates).stream()
                            .filter(one -> one.isContinuedBy(run))
                            .findFirst()
                            .orElse(null);
            if (earlier == null) {
                candidates.add(run);
                joined.add(run);
            } else {
                earlier.add(run);
                earlier.latestStart = run.first;
            }
        }
        joined.forEach(run -> found.accept(actionOf(run), run.matches));
    }

    private static Action actionOf(Run run) {
        boolean single = run.folder.equals(run.key) && run.count.deleted() <= 1;
        ByteString place = single ? run.key : parent(run.folder);
        String what =
                (place.isEmpty() ? "" : place.toStringUtf8() + ": ")
                        + (single && run.count.all() > 1 && !run.sort.deletes
                                ? "written %d times".formatted(run.count.all())
                                : run.count.text("key", ""));
        return new Action(
                run.first,
                run.last,
                run.sort.top,
                run.key,
                what,
                "",
                run.count,
                List.of(),
                run.revisions,
                List.of(),
                false,
                run.sort.leased);
    }

    private static ByteString parent(ByteString key) {
        return key.substring(0, key.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/') + 1);
    }

    private static ByteString common(ByteString one, ByteString other) {
        int length = 0;
        while (length < Math.min(one.size(), other.size())
                && one.byteAt(length) == other.byteAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }
}
