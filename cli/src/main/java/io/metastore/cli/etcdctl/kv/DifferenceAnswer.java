package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.Lines;

/**
 * Events of a watcher as differences: {@code +} for a new key, {@code -} for a deleted one, and
 * {@code ~} for a changed one, followed by the lines that are different.
 */
record DifferenceAnswer(WatchResponse response) implements Answer {
    @Override
    public Message message() {
        return response;
    }

    @Override
    public void simple(Lines lines) {
        for (Event event : response.getEventsList()) {
            boolean deleted = event.getType() == EventType.DELETE;
            boolean existed = deleted || event.hasPrevKv() || event.getKv().getVersion() > 1;
            String sign = existed ? "~ " : "+ ";
            if (deleted) {
                sign = "- ";
            }
            lines.key("", ByteString.copyFromUtf8(sign).concat(event.getKv().getKey()));
            if (existed && !event.hasPrevKv()) {
                lines.line("  (the previous value is not available)");
            }
            ByteString before = event.getPrevKv().getValue();
            ByteString after = event.getKv().getValue();
            if (before.isValidUtf8() && after.isValidUtf8()) {
                LineDiff.of(before.toStringUtf8(), after.toStringUtf8())
                        .forEach(line -> lines.value(ByteString.copyFromUtf8("  " + line)));
            } else {
                lines.line(
                        "  %d bytes before, %d bytes now".formatted(before.size(), after.size()));
            }
        }
    }
}
