package io.metastore.undo.versions;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The keys of a range that pass a test.
 *
 * @param kept what stays in memory of a version, to be the earlier one of the next change
 */
public record KeyChoice(Range range, Predicate<ByteString> wanted, UnaryOperator<KeyValue> kept) {

    public KeyChoice(Range range, Predicate<ByteString> wanted) {
        this(range, wanted, UnaryOperator.identity());
    }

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
