package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.TimeFlags;
import io.metastore.cli.etcdctl.kv.WatchStream;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Numbers;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.LineAnswer;
import io.metastore.text.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows all versions of a key since the last compaction, with a watch that starts in the past. */
public final class HistoryCommand {

    private static final int SHOWN_BYTES_MAX = 100;

    private final Invocation call;
    private final ByteString key;
    private boolean serverHasTimes = true;
    private boolean hasShown;

    private HistoryCommand(Invocation call, ByteString key) {
        this.call = call;
        this.key = key;
    }

    public static Command command() {
        String summary = "Lists the versions of a key since the last compaction, the oldest first.";
        return Command.of("history", "<key>", summary, HistoryCommand::run)
                .with(
                        TimeFlags.flag(TimeFlags.SINCE, "Only the changes from this time on"),
                        TimeFlags.flag(TimeFlags.AT, "Only the changes up to this time"),
                        Flag.integer("rev", 0, "Only the changes up to this revision."),
                        TimeFlags.BEFORE)
                .examples(
                        "history greeting", "history greeting --since 1h", "get greeting --rev 7");
    }

    private static int run(Invocation call) {
        List<String> words = call.words(count -> count == 1, "history needs one key");
        HistoryCommand history = new HistoryCommand(call, Numbers.bytes(words.get(0)));
        long from = history.beforeFirst() + 1;
        long to = TimeFlags.revision(call, false);
        long now = history.read(0).revision();
        history.list(from, to > 0 ? Math.min(to, now) : now);
        return ExitCodes.OK;
    }

    private void list(long from, long to) {
        for (long first = follow(from, to); first > 0; first = follow(first + 1, to)) {
            if (hasShown || first > to) {
                throw new CommandFailure(
                        "the history was compacted up to revision %d while it was read; run the command again"
                                .formatted(first));
            }
            call.note("versions before revision %d have been compacted".formatted(first));
            if (call.output().isJson() && call.arguments().isGiven(TimeFlags.SINCE)) {
                Map<String, Object> incomplete =
                        Map.of("incomplete", Map.of("compactRevision", first));
                call.print(new LineAnswer("", ByteString.EMPTY, incomplete));
            }
            // Before this revision, only the version that was current then is left.
            show(
                    read(first).version().stream()
                            .map(version -> Event.newBuilder().setKv(version).build())
                            .toList());
        }
    }

    private long beforeFirst() {
        if (!call.arguments().isGiven(TimeFlags.SINCE)) {
            return 0;
        }
        Instant time = TimeFlags.time(call, TimeFlags.SINCE, true);
        var found = TimeFlags.ask(call, time, false);
        // The list begins with the last compaction anyway.
        return found.getCompacted() ? 0 : TimeFlags.chosen(call, time, found);
    }

    private record Read(long revision, Optional<KeyValue> version) {}

    private Read read(long revision) {
        var response =
                call.kv()
                        .range(RangeRequest.newBuilder().setKey(key).setRevision(revision).build());
        return new Read(
                response.getHeader().getRevision(), response.getKvsList().stream().findFirst());
    }

    /**
     * Prints the changes from one revision to another.
     *
     * @return 0, or the compact revision if the first one has been compacted
     */
    private long follow(long from, long to) {
        if (from > to) {
            return 0;
        }
        var watcher = WatchCreateRequest.newBuilder().setKey(key).setStartRevision(from).build();
        return WatchStream.readPast(call.client(), watcher, to, this::show);
    }

    private void show(List<Event> events) {
        List<Long> revisions =
                events.stream().map(event -> event.getKv().getModRevision()).toList();
        Optional<List<Long>> seconds =
                serverHasTimes ? TimeFlags.secondsOf(call, revisions) : Optional.empty();
        if (serverHasTimes && seconds.isEmpty()) {
            serverHasTimes = false;
            call.note(TimeFlags.NO_TIMES);
        }
        for (int i = 0; i < events.size(); i++) {
            show(events.get(i), seconds.isPresent() ? seconds.orElseThrow().get(i) : 0);
        }
    }

    private void show(Event event, long second) {
        hasShown = true;
        KeyValue version = event.getKv();
        boolean put = event.getType() == Event.EventType.PUT;
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("type", put ? "put" : "delete");
        fields.putAll(LineAnswer.fields(version));
        String text = "deleted";
        if (put) {
            fields.put("value", version.getValue());
            String value = GoQuote.beginning(version.getValue(), SHOWN_BYTES_MAX);
            text = "version %d  %s".formatted(version.getVersion(), value);
        }
        if (second != 0) {
            Instant time = Instant.ofEpochSecond(second);
            fields.put("time", time.toString());
            text = Times.show(time, ZoneId.systemDefault()) + "  " + text;
        } else if (serverHasTimes) {
            text = "(no time)  " + text;
        }
        String line = "%10d  %s".formatted(version.getModRevision(), text);
        call.print(new LineAnswer(line, ByteString.EMPTY, fields));
    }
}
