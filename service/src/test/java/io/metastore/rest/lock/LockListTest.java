package io.metastore.rest.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.rest.RestFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Locks are found by the leases that own them. */
final class LockListTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void each_lock_is_listed_once_with_its_queue() throws Exception {
        for (String lease : List.of("a1", "a2", "a3")) {
            REST.json("POST", "/api/v1/leases", "{\"ttl\":600,\"id\":\"" + lease + "\"}");
        }
        // The oldest key owns the lock, whatever its lease.
        enter("deploy", "a3");
        enter("deploy", "a1");
        enter("backup/daily", "a2");
        REST.put("/kv/deploy/note", "no part of the queue");
        REST.put("/kv/service?lease=a1", "no lock");

        List<String> names = new ArrayList<>();
        String next = "";
        do {
            JsonNode page = page("?limit=1" + next);
            names.addAll(page.get("items").findValuesAsText("name"));
            next = page.has("continue") ? "&continue=" + page.get("continue").asText() : "";
        } while (!next.isEmpty());

        assertThat(names).containsExactlyInAnyOrder("deploy", "backup/daily");
        JsonNode deploy = page("?name=deploy").at("/items/0/queue");
        assertThat(deploy.findValuesAsText("lease")).containsExactly("a3", "a1");
        assertThat(deploy.findValuesAsText("key")).containsExactly("deploy/a3", "deploy/a1");
        assertThat(page("?name=nobody").get("items")).isEmpty();
    }

    @Test
    void the_owner_is_first_however_many_keys_come_before_its_own() throws Exception {
        for (String lease : List.of("b1", "f1")) {
            REST.json("POST", "/api/v1/leases", "{\"ttl\":600,\"id\":\"" + lease + "\"}");
        }
        enter("long", "f1");
        enter("long", "b1");
        for (int part = 0; part < 10; part++) {
            String put = "{\"op\":\"put\",\"key\":\"long/c" + part + "-%d\",\"value\":\"\"}";
            List<String> puts = IntStream.range(0, 110).mapToObj(put::formatted).toList();
            REST.json("POST", "/api/v1/batch", "{\"operations\":" + puts + "}");
        }

        JsonNode lock = page("?name=long").at("/items/0");
        REST.send("DELETE", "/api/v1/leases/b1", "");
        REST.send("DELETE", "/api/v1/leases/f1", "");

        assertThat(lock.get("queue").findValuesAsText("lease")).containsExactly("f1", "b1");
        assertThat(lock.get("more").asBoolean()).isFalse();
    }

    private static void enter(String name, String lease) throws Exception {
        REST.put("/kv/" + name + "/" + lease + "?lease=" + lease, "");
    }

    private static JsonNode page(String query) throws Exception {
        return RestFixture.json(REST.get("/api/v1/locks" + query)).get("data");
    }
}
