package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Client;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import io.metastore.cli.output.LineAnswer;
import java.util.Map;
import java.util.function.Consumer;

/** The keys with a prefix, where each slash after the prefix begins a folder. */
final class Folder {
    private static final byte SEPARATOR = '/';

    private Folder() {}

    /**
     * An entry of one level.
     *
     * @param prefix where the level begins
     * @param name what follows the prefix; ends with a slash for a folder
     * @param first the key, or the first key in the folder
     */
    record Entry(ByteString prefix, ByteString name, KeyValue first) {
        boolean isFolder() {
            return name.endsWith(ByteString.copyFrom(new byte[] {SEPARATOR}));
        }

        LineAnswer line(String before) {
            return new LineAnswer(
                    before,
                    name,
                    isFolder() ? Map.of("prefix", prefix.concat(name)) : LineAnswer.fields(first));
        }
    }

    /** Passes on the entries in order. The keys within folders are skipped, not read. */
    static void list(Client client, ByteString prefix, Consumer<Entry> receiver) {
        KeyPages keys = new KeyPages(client, KeyRange.prefix(prefix), 0, true);
        while (keys.hasNext()) {
            KeyValue key = keys.next();
            int end = endOfName(key.getKey(), prefix.size());
            if (end < 0) {
                receiver.accept(new Entry(prefix, key.getKey().substring(prefix.size()), key));
            } else {
                ByteString folder = key.getKey().substring(0, end);
                receiver.accept(new Entry(prefix, folder.substring(prefix.size()), key));
                keys.skipTo(RangeEnds.ofPrefix(folder));
            }
        }
    }

    /** The end of the folder name that begins at a position; -1 if no separator follows. */
    static int endOfName(ByteString key, int start) {
        for (int i = start; i < key.size(); i++) {
            if (key.byteAt(i) == SEPARATOR) {
                return i + 1;
            }
        }
        return -1;
    }
}
