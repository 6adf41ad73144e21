package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Events of a watcher. */
record WatchAnswer(WatchResponse response) implements Answer {
    /** Without the ID of the watcher, as etcdctl prints it. */
    @Override
    public Message message() {
        return response.toBuilder().clearWatchId().clearCancelReason().build();
    }

    @Override
    public void simple(Lines lines) {
        for (Event event : response.getEventsList()) {
            lines.line(event.getType().name());
            if (event.hasPrevKv()) {
                lines.pair(event.getPrevKv(), false);
            }
            lines.pair(event.getKv(), false);
        }
    }

    @Override
    public void fields(Lines lines) {
        lines.header(response.getHeader());
        for (Event event : response.getEventsList()) {
            lines.field("Type", event.getType());
            if (event.hasPrevKv()) {
                lines.keyFields("Prev", event.getPrevKv());
            }
            lines.keyFields("", event.getKv());
        }
    }

    /** The names of Go's client, which differ from those of the message. */
    @Override
    public String json(boolean hex) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("Header", response.getHeader());
        fields.put("Events", response.getEventsCount() == 0 ? null : response.getEventsList());
        fields.put("CompactRevision", response.getCompactRevision());
        fields.put("Canceled", response.getCanceled());
        fields.put("Created", response.getCreated());
        fields.put("CancelReason", "");
        return GoJson.line(fields);
    }
}
