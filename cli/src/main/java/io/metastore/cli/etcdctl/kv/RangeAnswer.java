package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.Lines;
import io.metastore.cli.tool.TextTable;
import java.util.stream.Collectors;

/**
 * Keys that were read.
 *
 * @param valuesOnly whether the keys themselves are left out
 * @param text whether JSON contains text instead of base64
 */
public record RangeAnswer(RangeResponse message, boolean valuesOnly, boolean text)
        implements Answer {
    /** Longer values would make the table unreadable. */
    private static final int CELL_BYTES_MAX = 60;

    public RangeAnswer(RangeResponse message) {
        this(message, false, false);
    }

    @Override
    public void simple(Lines lines) {
        message.getKvsList().forEach(pair -> lines.pair(pair, valuesOnly));
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        message.getKvsList().forEach(pair -> lines.keyFields("", pair));
        lines.field("More", message.getMore());
        lines.field("Count", message.getCount());
    }

    @Override
    public String tableText() {
        TextTable table = new TextTable("key", "value", "created", "modified", "version", "lease");
        for (KeyValue pair : message.getKvsList()) {
            table.row(
                    GoQuote.of(pair.getKey()),
                    GoQuote.beginning(pair.getValue(), CELL_BYTES_MAX),
                    pair.getCreateRevision(),
                    pair.getModRevision(),
                    pair.getVersion(),
                    pair.getLease() == 0 ? "" : "%016x".formatted(pair.getLease()));
        }
        return table.toString();
    }

    @Override
    public byte[] raw() {
        return message.getKvsList().stream()
                .map(KeyValue::getValue)
                .collect(Collectors.reducing(ByteString.EMPTY, ByteString::concat))
                .toByteArray();
    }

    @Override
    public String json(boolean hex) {
        return text ? GoJson.readableLine(message) : GoJson.line(message);
    }
}
