package io.metastore.rest.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.access.Caller;
import io.metastore.rest.RestFixture;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values as they are: {@code /kv/{key}} and {@code /store/{key}}. */
final class RawKeysTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_value_comes_back_with_its_versions_in_headers() throws Exception {
        HttpResponse<String> created = REST.put("/kv/first", "one");
        assertThat(created.statusCode()).isEqualTo(201);
        HttpResponse<String> replaced = REST.put("/kv/first", "two");
        assertThat(replaced.statusCode()).isEqualTo(200);

        HttpResponse<String> read = REST.get("/kv/first");

        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.body()).isEqualTo("two");
        KeyValue stored = stored(ByteString.copyFromUtf8("first"));
        assertThat(header(read, "ETag")).isEqualTo("\"" + stored.getModRevision() + "\"");
        assertThat(header(read, "ETag")).isEqualTo(header(replaced, "ETag"));
        assertThat(header(read, "Metastore-Version")).isEqualTo("2");
        assertThat(header(read, "Metastore-Create-Revision"))
                .isEqualTo(Long.toString(stored.getCreateRevision()));
        assertThat(header(read, "Metastore-Revision")).isNotEmpty();
        assertThat(header(read, "Content-Type")).isEqualTo("application/octet-stream");
    }

    @Test
    void store_and_kv_are_the_same_keys() throws Exception {
        REST.put("/store/shared", "x");
        assertThat(REST.get("/kv/shared").body()).isEqualTo("x");
    }

    @Test
    void bytes_stay_as_they_are_up_to_the_largest_value() throws Exception {
        // The request around the value counts, too.
        byte[] value = new byte[(3 << 19) - 200];
        new Random(1).nextBytes(value);
        var put = REST.http().request("/kv/large").PUT(BodyPublishers.ofByteArray(value)).build();
        assertThat(REST.http().send(put).statusCode()).isEqualTo(201);
        var get = REST.http().request("/kv/large").build();
        assertThat(REST.http().client().send(get, BodyHandlers.ofByteArray()).body())
                .isEqualTo(value);
    }

    @Test
    void a_value_that_is_too_large_is_refused() throws Exception {
        HttpResponse<String> refused = REST.put("/kv/too-large", "x".repeat((3 << 19) + 1));
        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(RestFixture.json(refused).get("code").asText()).isEqualTo("TOO_LARGE");
        assertThat(REST.get("/kv/too-large").statusCode()).isEqualTo(404);
    }

    @Test
    void an_empty_value_is_a_value() throws Exception {
        REST.put("/kv/empty", "");
        HttpResponse<String> read = REST.get("/kv/empty");
        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.body()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/kv/p/a%2Fb, p/a/b",
        "/kv/p/a/b, p/a/b",
        "/kv/p//a, p//a",
        "/kv/p/../a, p/../a",
        "/kv/p/%2e%2e/a, p/../a",
        "/kv/../metrics, ../metrics",
        "/kv//, /",
        "/kv/p/a%20b+c, p/a b+c",
        "/kv/p/%25, p/%",
        "/kv/p/end/, p/end/",
        "http://localhost/kv/p/proxy, p/proxy",
    })
    void the_key_is_what_the_request_line_says(String target, String key) throws Exception {
        String put =
                REST.raw(
                        "PUT "
                                + target
                                + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                                + "Content-Length: 0");
        assertThat(put).startsWith("HTTP/1.1 20");
        assertThat(stored(ByteString.copyFromUtf8(key))).isNotNull();
    }

    @Test
    void keys_may_be_any_bytes() throws Exception {
        ByteString key = ByteString.copyFrom(new byte[] {(byte) 0xFF, 0, 'a'});
        REST.put("/kv/%ff%00a", "in the path");
        assertThat(stored(key).getValue().toStringUtf8()).isEqualTo("in the path");
        assertThat(REST.get("/kv?key=%ff%00a").body()).isEqualTo("in the path");
        assertThat(REST.get("/kv?key64=_wBh").body()).isEqualTo("in the path");
        assertThat(REST.get("/kv?key64=/wBh").body()).isEqualTo("in the path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/a%2", "/kv/a%zz", "/kv/", "/kv/a?key=b", "/kv/a?revison=3"})
    void a_request_that_says_nothing_clear_is_refused(String target) throws Exception {
        String answer =
                REST.raw("GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close");
        assertThat(answer).startsWith("HTTP/1.1 400 ").contains("INVALID_ARGUMENT");
    }

    @Test
    void head_answers_with_the_headers_alone() throws Exception {
        REST.put("/kv/head", "12345");
        String answer = REST.raw("HEAD /kv/head HTTP/1.1\r\nHost: localhost\r\nConnection: close");
        assertThat(answer).startsWith("HTTP/1.1 200 ").containsIgnoringCase("content-length: 5");
        assertThat(answer).endsWith("\r\n\r\n");
    }

    @Test
    void a_deletion_can_be_repeated() throws Exception {
        REST.put("/kv/gone", "x");
        assertThat(REST.send("DELETE", "/kv/gone", "").body()).isEqualTo("{\"deleted\":1}");
        HttpResponse<String> again = REST.send("DELETE", "/kv/gone", "");
        assertThat(again.statusCode()).isEqualTo(200);
        assertThat(again.body()).isEqualTo("{\"deleted\":0}");
        assertThat(REST.get("/kv/gone").statusCode()).isEqualTo(404);
    }

    static KeyValue stored(ByteString key) {
        return REST
                .node()
                .tenant()
                .kv()
                .range(
                        RangeRequest.newBuilder().setKey(key).build(),
                        Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join()
                .getKvsList()
                .stream()
                .findFirst()
                .orElse(null);
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
