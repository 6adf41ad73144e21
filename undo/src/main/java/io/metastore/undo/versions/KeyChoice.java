package io.metastore.undo.versions;

import com.google.protobuf.ByteString;
import io.metastore.input.Range;
import java.util.function.Predicate;

/** The keys of a range that pass a test. */
public record KeyChoice(Range range, Predicate<ByteString> wanted) {
    public static KeyChoice only(ByteString key) {
        return new KeyChoice(Range.ofKey(key), key::equals);
    }

    public static KeyChoice below(ByteString prefix) {
        return below(prefix, key -> true);
    }

    public static KeyChoice below(ByteString prefix, Predicate<ByteString> wanted) {
        return new KeyChoice(
                Range.ofPrefix(prefix), key -> key.startsWith(prefix) && wanted.test(key));
    }
}
