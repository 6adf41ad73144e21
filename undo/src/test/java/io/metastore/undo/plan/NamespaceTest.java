package io.metastore.undo.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import io.metastore.undo.store.Past;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class NamespaceTest {
    @Test
    void only_the_values_of_the_namespace_are_read() {
        var own =
                List.of(
                        "/r/a.io/widgets/shop/a",
                        "/r/namespaces/shop",
                        "/r/pods/shop/a",
                        "/r/pods/shop/b");
        var all = new TreeSet<>(own);
        all.addAll(List.of("/r/a.io/shop/a", "/r/namespaces/shop2", "/r/pods/shop2/shop"));
        List<String> read = new ArrayList<>();
        var store =
                new Past() {
                    @Override
                    public Iterator<KeyValue> keys(Range range, boolean withValues) {
                        assertThat(withValues).isFalse();
                        return Iterators.transform(
                                names(range.prefix()),
                                key -> KeyValue.newBuilder().setKey(key).build());
                    }

                    private Iterator<ByteString> names(ByteString prefix) {
                        return all.stream()
                                .map(ByteString::copyFromUtf8)
                                .filter(key -> key.startsWith(prefix))
                                .iterator();
                    }

                    @Override
                    public Iterator<KeyValue> keys(ByteString prefix) {
                        return Iterators.transform(
                                names(prefix),
                                key -> {
                                    read.add(key.toStringUtf8());
                                    return KeyValue.newBuilder().setKey(key).build();
                                });
                    }
                };

        assertThat(new Namespace("/r/", "shop").keysIn(store, true))
                .toIterable()
                .extracting(key -> key.getKey().toStringUtf8())
                .containsExactlyElementsOf(own);
        assertThat(read).containsExactlyInAnyOrderElementsOf(own);
    }
}
