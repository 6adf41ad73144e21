package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Numbers;
import java.util.List;

/**
 * The keys that a command is about.
 *
 * @param end the range end of the request; empty for a single key
 */
public record KeyRange(ByteString key, ByteString end) {
    /** As a key, it comes before all others; as a range end, it means all keys from the start. */
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** All keys with a prefix; every key for an empty prefix. */
    public static KeyRange prefix(ByteString prefix) {
        return prefix.isEmpty() ? from(prefix) : new KeyRange(prefix, RangeEnds.ofPrefix(prefix));
    }

    /** A request that reads these keys. */
    public RangeRequest.Builder read() {
        return RangeRequest.newBuilder().setKey(key).setRangeEnd(end);
    }

    /** A request that watches these keys. */
    public WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end);
    }

    /** All keys from this one on. */
    public static KeyRange from(ByteString key) {
        return new KeyRange(key.isEmpty() ? ZERO : key, ZERO);
    }

    /**
     * Reads {@code <key> [range_end]} and the flags {@code --prefix} and {@code --from-key}.
     *
     * @throws CommandFailure if they contradict each other
     */
    static KeyRange of(Arguments arguments, List<String> words) {
        boolean prefix = arguments.isOn("prefix");
        boolean fromKey = arguments.isOn("from-key");
        if (prefix && fromKey) {
            throw CommandFailure.arguments(
                    "`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
        ByteString key = Numbers.bytes(words.get(0));
        if (words.size() > 1) {
            if (prefix || fromKey) {
                throw CommandFailure.arguments(
                        "too many arguments, only accept one argument when `--prefix` or"
                                + " `--from-key` is set");
            }
            return new KeyRange(key, Numbers.bytes(words.get(1)));
        }
        if (prefix) {
            return prefix(key);
        }
        return fromKey ? from(key) : new KeyRange(key, ByteString.EMPTY);
    }
}
