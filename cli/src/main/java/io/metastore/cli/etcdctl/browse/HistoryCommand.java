package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Numbers;
import io.metastore.cli.etcdctl.kv.WatchStream;
import io.metastore.cli.etcdctl.output.GoQuote;
import io.metastore.cli.etcdctl.output.LineAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows all versions of a key since the last compaction, with a watch that starts in the past. */
public final class HistoryCommand {
    private static final long PROGRESS_MILLIS = 200;
    private static final int SHOWN_BYTES_MAX = 100;

    private final Invocation call;
    private final ByteString key;

    private HistoryCommand(Invocation call, ByteString key) {
        this.call = call;
        this.key = key;
    }

    public static Command command() {
        return Command.of(
                        "history",
                        "<key>",
                        "Lists the versions of a key since the last compaction, the oldest first.",
                        HistoryCommand::run)
                .examples("history greeting", "get greeting --rev 7");
    }

    private static int run(Invocation call) {
        List<String> words = call.arguments().words(count -> count == 1, "history needs one key");
        HistoryCommand history = new HistoryCommand(call, Numbers.bytes(words.get(0)));
        long current = history.read(0).revision();
        long first = history.follow(1, current);
        if (first > 0) {
            // Before this revision, only the version that was current then is left.
            history.read(first).version().ifPresent(history::show);
            history.follow(first + 1, current);
        }
        return ExitCodes.OK;
    }

    private record Read(long revision, Optional<KeyValue> version) {}

    private Read read(long revision) {
        var response =
                call.client()
                        .stub(KVGrpc::newBlockingStub)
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
        try (WatchStream stream = new WatchStream(call.client(), watcher)) {
            while (true) {
                Optional<WatchResponse> next = stream.next(PROGRESS_MILLIS);
                if (next.isEmpty()) {
                    // A member ignores this question while a watcher still reads the history.
                    stream.requestProgress();
                    continue;
                }
                WatchResponse response = next.get();
                if (response.getCompactRevision() > 0) {
                    return response.getCompactRevision();
                }
                response.getEventsList().forEach(this::show);
                boolean created = response.getCreated();
                if (!created && response.getHeader().getRevision() >= to) {
                    return 0;
                }
            }
        }
    }

    private void show(Event event) {
        if (event.getType() == Event.EventType.DELETE) {
            show(event.getKv(), "delete", "deleted");
        } else {
            show(event.getKv());
        }
    }

    private void show(KeyValue version) {
        String value = GoQuote.beginning(version.getValue(), SHOWN_BYTES_MAX);
        show(version, "put", "version %d  %s".formatted(version.getVersion(), value));
    }

    private void show(KeyValue version, String type, String text) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("type", type);
        fields.putAll(LineAnswer.fields(version));
        if (type.equals("put")) {
            fields.put("value", version.getValue());
        }
        String line = "%10d  %s".formatted(version.getModRevision(), text);
        call.print(new LineAnswer(line, ByteString.EMPTY, fields));
    }
}
