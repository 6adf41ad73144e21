package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.Lines;
import io.metastore.cli.tool.TextTable;
import io.metastore.text.ByteSize;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sizes of folders. */
record SizeAnswer(List<SizeAnswer.Size> sizes) implements Answer {
    /**
     * The size of a folder with everything below it.
     *
     * @param name the prefix of its keys
     * @param bytes the sizes of keys and values
     */
    record Size(ByteString name, long keys, long bytes) {
        static Size of(ByteString name, KeyValue key) {
            return new Size(name, 1, (long) key.getKey().size() + key.getValue().size());
        }

        Size plus(Size other) {
            return new Size(name, keys + other.keys, bytes + other.bytes);
        }

        private Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("prefix", name);
            fields.put("keys", keys);
            fields.put("bytes", bytes);
            return fields;
        }
    }

    @Override
    public void simple(Lines lines) {
        for (Size size : sizes) {
            String numbers = "%8s %10d keys  ".formatted(ByteSize.text(size.bytes), size.keys);
            lines.key(numbers, size.name);
        }
    }

    @Override
    public String tableText() {
        TextTable table = new TextTable("prefix", "keys", "size");
        sizes.forEach(
                size -> table.row(GoQuote.of(size.name), size.keys, ByteSize.text(size.bytes)));
        return table.toString();
    }

    @Override
    public String json(boolean hex) {
        return GoJson.readableLine(sizes.stream().map(Size::json).toList());
    }
}
