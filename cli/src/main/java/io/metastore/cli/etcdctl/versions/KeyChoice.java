package io.metastore.cli.etcdctl.versions;

import com.google.protobuf.ByteString;
import io.metastore.cli.etcdctl.kv.KeyRange;
import java.util.function.Predicate;

/** The keys of a range that pass a test. */
public record KeyChoice(KeyRange range, Predicate<ByteString> wanted) {
    public static KeyChoice only(ByteString key) {
        return new KeyChoice(new KeyRange(key, ByteString.EMPTY), key::equals);
    }

    public static KeyChoice below(ByteString prefix) {
        return below(prefix, key -> true);
    }

    public static KeyChoice below(ByteString prefix, Predicate<ByteString> wanted) {
        return new KeyChoice(
                KeyRange.prefix(prefix), key -> key.startsWith(prefix) && wanted.test(key));
    }
}
