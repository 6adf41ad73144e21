package io.metastore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.MetaStoreException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlainKeysTest {
    private final StoreFixture fixture = new StoreFixture();
    private final MetaStore store = fixture.store;

    @Test
    void a_key_is_written_read_and_deleted() {
        long revision = store.put("a", "1");

        assertThat(store.get("a").map(KeyValue::value)).contains(Bytes.of("1"));
        assertThat(store.get("a").map(KeyValue::modRevision)).contains(revision);
        assertThat(store.delete("a")).isTrue();
        assertThat(store.delete("a")).isFalse();
        assertThat(store.get("a")).isEmpty();
    }

    @Test
    void a_key_is_set_only_at_the_expected_revision() {
        assertThat(store.compareAndSet("a", 0, "first")).isTrue();
        assertThat(store.compareAndSet("a", 0, "second")).isFalse();
        long seen = store.get("a").orElseThrow().modRevision();
        assertThat(store.compareAndSet("a", seen, "third")).isTrue();
        assertThat(store.compareAndSet("a", seen, "fourth")).isFalse();

        assertThat(fixture.server.contents()).containsEntry("a", "third");
    }

    @Test
    void a_list_has_all_pages_and_only_its_prefix() {
        List<String> keys =
                IntStream.rangeClosed(0, 2 * Listing.PAGE_KEYS)
                        .mapToObj("a/%04d"::formatted)
                        .toList();
        keys.forEach(key -> store.put(key, ""));
        store.put("a0", "");

        assertThat(store.list("a/")).map(found -> found.key().toString()).isEqualTo(keys);
    }

    @Test
    void a_write_without_a_response_is_no_refusal() {
        fixture.server.setReachable(false);

        assertThatThrownBy(() -> store.compareAndSet("a", 0, "1"))
                .isInstanceOf(MetaStoreException.class);
    }
}
