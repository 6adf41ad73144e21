package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.versions.BackupVersions;
import io.metastore.cli.etcdctl.versions.Versions;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.output.LineAnswer;
import io.metastore.text.ControlCharacters;
import io.metastore.text.Times;
import io.metastore.undo.actions.Action;
import io.metastore.undo.actions.ActionSearch;
import io.metastore.undo.kubectl.ObjectName;
import io.metastore.undo.versions.VersionReader;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints actions, the newest first. Used once. */
public final class ActionList {

    private static final int LIMIT_MAX = 10_000;
    private static final String COLUMNS = "%16s  %-26s  %s";

    private final Invocation call;
    private final @Nullable BackupVersions backup;
    private final ActionFlags flags;
    private final ActionSearch search;
    private final int limit;

    public ActionList(Invocation call, @Nullable BackupVersions backup) {
        call.output().requireOneOf("simple", "json");
        this.call = call;
        this.backup = backup;
        // All that has happened since a time is asked for.
        limit =
                call.arguments().isGiven(TimeFlags.SINCE) && !call.arguments().isGiven("limit")
                        ? Integer.MAX_VALUE
                        : (int) call.arguments().number("limit", 1, LIMIT_MAX);
        flags = ActionFlags.of(call, backup);
        search = ActionFlags.search(call, flags.prefix, backup);
    }

    /**
     * Returns the exit code.
     *
     * @param deletionsFirst whether these come before all others, which then have a limit of their
     *     own
     */
    public int print(boolean deletionsFirst) {
        Predicate<Action> first = action -> !deletionsFirst || action.count().deleted() > 0;
        ActionSearch.Listing found =
                search.latest(
                        flags.filter,
                        Versions.spanOfFlags(call, backup),
                        actions -> actions.stream().filter(first).count() > limit);
        List<Action> shown =
                Stream.of(first, first.negate())
                        .flatMap(part -> found.wanted().stream().filter(part).limit(limit))
                        .toList();
        if (!shown.isEmpty() && call.output().isSimple()) {
            call.output().line(COLUMNS.formatted("ACTION", "TIME", "WHAT"));
        }
        shown.forEach(this::print);
        noteWhatIsMissing(found, shown);
        if (!shown.isEmpty()) {
            Action latest = shown.get(0);
            call.note(
                    "To take back action %d and nothing else, run: %s"
                            .formatted(
                                    latest.name(), ActionFlags.commandFor(call, latest, search)));
            if (deletionsFirst && search.apiPrefix().isEmpty()) {
                call.note(
                        "To take back all changes since then too, add: --before " + latest.name());
            }
        }
        return found.coverage().damaged() ? ExitCode.FAILURE : ExitCode.OK;
    }

    private void noteWhatIsMissing(ActionSearch.Listing found, List<Action> shown) {
        boolean more = !found.whole() || shown.size() < found.wanted().size();
        if (more) {
            call.note("There are older actions; --limit shows more.");
        }
        for (VersionReader.Gap gap : found.coverage().gaps()) {
            if (!more || gap.upTo() > shown.stream().mapToLong(Action::name).min().orElse(0)) {
                String which =
                        gap.after() == 0 || backup == null
                                ? "up to"
                                : "from revision %d to".formatted(gap.after() + 1);
                call.note(
                        "The changes %s revision %d are compacted. %s"
                                .formatted(
                                        which,
                                        gap.upTo(),
                                        new History(call, flags.prefix, backup).backupAdvice()));
            }
        }
        if (shown.isEmpty()) {
            call.note(
                    "No actions were found%s. A leading / counts, and --housekeeping shows more."
                            .formatted(found.coverage().gaps().isEmpty() ? "" : " after that"));
        } else if (shown.stream().anyMatch(action -> action.first().second() == 0)) {
            call.note(
                    "Where there are no times, only close revisions tell what belongs together, so a row may have several commands."
                            + (backup == null
                                    ? " etcd keeps none, but its continuous backup does: add --backup LOCATION."
                                    : ""));
        }
    }

    private void print(Action action) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("type", action.count().deleted() > 0 ? "delete" : "put");
        fields.put("revision", action.name());
        fields.put("keys", action.count().all());
        fields.put("key", action.key());
        search.apiPrefix()
                .flatMap(prefix -> ObjectName.ofKey(prefix, action.key()))
                .ifPresent(
                        object -> {
                            fields.put("object", object.text());
                            fields.put("namespace", object.namespace());
                        });
        if (action.first().second() != 0) {
            fields.put("time", Times.inUtc(action.first().second()));
        }
        fields.put("action", action.name());
        fields.put("last", action.last().revision());
        fields.put("what", action.what());
        fields.put("manager", action.manager());
        fields.put("deleted", action.count().deleted());
        fields.put("changed", action.count().changed());
        fields.put("created", action.count().created());
        fields.put("namespaces", String.join(",", action.namespaces()));
        fields.put("command", ActionFlags.commandFor(call, action, search));
        call.print(new LineAnswer(line(action), ByteString.EMPTY, fields));
    }

    static String line(Action action) {
        long second = action.first().second();
        String time =
                second == 0
                        ? "(no time)"
                        : Times.show(Instant.ofEpochSecond(second), ZoneId.systemDefault());
        return COLUMNS.formatted(action.name(), time, ControlCharacters.escaped(action.what()));
    }
}
