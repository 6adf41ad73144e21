package io.metastore.tests.kv;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.op;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.stub.ClientCalls;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Requests;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What ordinary clients do within the quota works on a member with 512 MiB and default settings.
 */
@OnCluster(
        members = 1,
        storages = {Storage.MEMORY, Storage.ROCKSDB},
        products = Product.METASTORE)
@Tag("real-time")
final class SmallMemberIT {
    /**
     * The heap of such a member. Its memory for messages holds a whole response of 21 or 34 MiB.
     */
    private static final Map<String, String> HEAP = Map.of("_JAVA_OPTIONS", "-Xmx256m");

    private static final int KEYS = 150;
    private static final int VALUE_BYTES = 300_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /**
     * What a stopped client takes of each response. gRPC's default would let it take up to 1 GB in
     * all, which needs minutes with TLS and without the optimizing compiler.
     */
    private static final int STOPPED_WINDOW_BYTES = 128 << 10;

    private static final RangeRequest ALL = prefix("k").build();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Member member;
    private final URI tlsUrl;

    SmallMemberIT(Launcher launcher) {
        member = launcher.prepare().member(0);
        tlsUrl = URI.create(launcher.freeUrl().replace("http:", "https:"));
        member.start(HEAP, "--auto-tls", "--listen-client-urls", member.clientUrl() + "," + tlsUrl);
        member.awaitReady();
    }

    @Test
    void all_data_is_written_at_once_and_read_at_once() throws Exception {
        var tenants = new Tenants(member.client());
        tenants.addOpen("acme", TenantLimits.newBuilder().setQuotaBytes(64 << 20));
        try (Client tenant = member.connect("acme")) {
            fillAtOnce(tenant);
            assertThatBothCallsReadAll(tenant);
            assertThatWatchersGetAll(tenant, deleteAll(tenant));
        }
        tenants.remove("acme");
        awaitMetric("etcd_mvcc_db_total_size_in_use_in_bytes", bytes -> bytes < 10 << 20);

        Client client = member.client().withDeadline(PATIENCE);
        fillAtOnce(client);
        assertThatBothCallsReadAll(client);
        assertThatEveryOptionReadsAll(client);
        assertThatHttpReadsAll();
        assertThatStoppedClientsHarmNobody(client, connectWithoutTls());
        assertThatStoppedClientsHarmNobody(client, connectWithTls());
        assertThatTheLogExplainsARefusal(client);
        assertThatTxnsReadAll(client);
        long deletion = deleteAll(client);
        assertThatWatchersGetAll(client, deletion);
        assertThatHttpWatchersGetAll(deletion);
        putAtOnceOverHttp();
        awaitMetric("metastore_message_memory_bytes", bytes -> bytes == 0);
        assertThat(member.log().sinceMark()).doesNotContain("ERROR", "OutOfMemoryError");
    }

    private Client connectWithoutTls() {
        return Client.withWindow(
                URI.create(member.clientUrl()).getPort(), null, STOPPED_WINDOW_BYTES);
    }

    /** Trusts any certificate, because the member has signed its own. */
    private Client connectWithTls() throws SSLException {
        var tls = GrpcSslContexts.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE);
        return Client.withWindow(tlsUrl.getPort(), tls.build(), STOPPED_WINDOW_BYTES);
    }

    private static String key(int number) {
        return "k%03d".formatted(number);
    }

    /** The values sort in the reverse order of their keys. */
    private static String value(int number) {
        return "%03d".formatted(KEYS - number).repeat(VALUE_BYTES / 3);
    }

    private static void fillAtOnce(Client client) throws Exception {
        var kv = KVGrpc.newFutureStub(client.channel()).withDeadlineAfter(PATIENCE);
        for (Future<?> written :
                IntStream.range(0, KEYS).mapToObj(i -> kv.put(put(key(i), value(i)))).toList()) {
            written.get();
        }
    }

    private static void assertThatBothCallsReadAll(Client client) {
        RangeResponse whole = client.withDeadline(PATIENCE).kv().range(ALL);
        assertAll(whole.getKvsList(), false);
        RangeResponse.Builder joined = RangeResponse.newBuilder();
        client.withDeadline(PATIENCE)
                .kv()
                .rangeStream(ALL)
                .forEachRemaining(piece -> joined.mergeFrom(piece.getRangeResponse()));
        assertThat(joined.build().equals(whole)).as("the stream equals the range").isTrue();
    }

    private static void assertThatEveryOptionReadsAll(Client client) {
        long revision = client.revision();
        client.kv().put(put("other", "v"));
        assertAll(
                client.kv()
                        .range(
                                prefix("k")
                                        .setRevision(revision)
                                        .setSortOrder(SortOrder.DESCEND)
                                        .build())
                        .getKvsList(),
                true);
        assertAll(
                client.kv()
                        .range(
                                prefix("k")
                                        .setSortTarget(SortTarget.VALUE)
                                        .setMinModRevision(1)
                                        .build())
                        .getKvsList(),
                true);
        var smallest =
                prefix("k")
                        .setSortTarget(SortTarget.VALUE)
                        .setSortOrder(SortOrder.ASCEND)
                        .setLimit(120);
        assertThat(client.kv().range(smallest.build()).getKvs(119).getKey().toStringUtf8())
                .isEqualTo(key(KEYS - 120));
        var txn =
                client.kv()
                        .txn(
                                TxnRequest.newBuilder()
                                        .addSuccess(op(ALL))
                                        .addSuccess(op(get("other")))
                                        .build());
        assertAll(txn.getResponses(0).getResponseRange().getKvsList(), false);
        assertThat(txn.getResponses(1).getResponseRange().getKvs(0).getValue().toStringUtf8())
                .isEqualTo("v");
    }

    private void assertThatHttpReadsAll() throws Exception {
        JsonNode range =
                json(
                        at("/v3/kv/range")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                "{\"key\":\"aw==\",\"range_end\":\"bA==\"}")));
        List<KeyValue> keys = new ArrayList<>();
        for (JsonNode kv : range.get("kvs")) {
            keys.add(
                    KeyValue.newBuilder()
                            .setKey(ByteString.copyFrom(kv.get("key").binaryValue()))
                            .setValue(ByteString.copyFrom(kv.get("value").binaryValue()))
                            .build());
        }
        assertAll(keys, false);
        assertThat(range.get("count").asInt()).isEqualTo(KEYS);
        assertThat(json(at("/kv?prefix=k&limit=1000&order=descending")).has("continue")).isTrue();
    }

    private void assertThatTxnsReadAll(Client client) throws Exception {
        var nested = TxnRequest.newBuilder();
        nested.addSuccessBuilder().getRequestTxnBuilder().addSuccess(op(ALL));
        assertAll(
                client.kv()
                        .txn(nested.build())
                        .getResponses(0)
                        .getResponseTxn()
                        .getResponses(0)
                        .getResponseRange()
                        .getKvsList(),
                false);

        String reads = "[{'op':'get','prefix':'k'},{'op':'get','key':'other'}]";
        for (JsonNode results :
                List.of(
                        json(post("/api/v1/txn", "{'success':" + reads + "}"))
                                .at("/data/responses"),
                        json(post("/api/v1/batch", "{'operations':" + reads + "}"))
                                .at("/data/results"))) {
            assertValues(results.get(0).findValuesAsText("value"));
            assertThat(results.at("/1/items/0/key").asText()).isEqualTo("other");
        }

        // The last condition is beyond the first piece of the response.
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            long revision = i < 3 ? client.kv().range(get(key(i))).getKvs(0).getModRevision() : 0;
            conditions.add("{'op':'get','key':'%s','ifRevision':%d}".formatted(key(i), revision));
        }
        var refusal =
                http.send(
                        post("/api/v1/batch", "{'operations':" + conditions + "}").build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(new ObjectMapper().readTree(refusal.body()).path("operation").asInt())
                .isEqualTo(3);
    }

    private static long deleteAll(Client client) {
        return client.kv().deleteRange(Requests.deletePrefix("k")).getHeader().getRevision();
    }

    /** One stream has a watcher with fragments and one without. */
    private static void assertThatWatchersGetAll(Client client, long deletion) throws Exception {
        var call =
                ClientCalls.blockingBidiStreamingCall(
                        client.channel(),
                        WatchGrpc.getWatchMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
        for (boolean fragments : List.of(false, true)) {
            var watcher =
                    WatchCreateRequest.newBuilder()
                            .setKey(ALL.getKey())
                            .setRangeEnd(ALL.getRangeEnd())
                            .setStartRevision(deletion)
                            .setPrevKv(true)
                            .setFragment(fragments);
            call.write(WatchRequest.newBuilder().setCreateRequest(watcher).build());
            assertThat(call.read().getCreated()).isTrue();
            List<KeyValue> previous = new ArrayList<>();
            WatchResponse response;
            do {
                response = call.read();
                response.getEventsList().forEach(event -> previous.add(event.getPrevKv()));
            } while (fragments && response.getFragment());
            assertAll(previous, false);
        }
        call.cancel("done", null);
    }

    private void assertThatHttpWatchersGetAll(long deletion) throws Exception {
        String create =
                "{'create_request':{'key':'aw==','range_end':'bA==','prev_kv':true,'start_revision':%d}}"
                        .formatted(deletion);
        try (Stream<String> lines = lines(post("/v3/watch", create))) {
            JsonNode response =
                    new ObjectMapper().readTree(lines.skip(1).findFirst().orElseThrow());
            assertValues(
                    response.at("/result/events").findValuesAsText("value").stream()
                            .map(
                                    value ->
                                            new String(
                                                    Base64.getDecoder().decode(value),
                                                    StandardCharsets.UTF_8))
                            .toList());
        }

        try (Stream<String> lines =
                lines(
                        at("/api/v1/watch?prefix=k&prevKv=true")
                                .header("Last-Event-ID", Long.toString(deletion - 1)))) {
            List<String> values = new ArrayList<>();
            var data = lines.filter(line -> line.startsWith("data: ")).iterator();
            while (values.size() < KEYS) {
                values.addAll(
                        new ObjectMapper()
                                .readTree(data.next().substring("data: ".length()))
                                .findValuesAsText("value"));
            }
            assertValues(values);
        }
    }

    /** They ask for 5 GB together, on one connection, which needs more than 100 streams. */
    private void assertThatStoppedClientsHarmNobody(Client client, Client stopped) {
        String ranges =
                "grpc_server_started_total{grpc_method=\"Range\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
        double before = new Http(member).metric(ranges);
        try (stopped) {
            for (int i = 0; i < 120; i++) {
                var call = stopped.channel().newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {}, new Metadata());
                call.sendMessage(ALL);
                call.halfClose();
            }
            awaitMetric(ranges, calls -> calls >= before + 120);

            client.kv().put(put("other", value(0)));
            assertAll(client.kv().range(ALL).getKvsList(), false);
        }
    }

    /** A write cannot wait for its client, so its response must fit into memory. */
    private void assertThatTheLogExplainsARefusal(Client client) {
        var deletion = Requests.deletePrefix("k").toBuilder().setPrevKv(true).build();
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> client.kv().deleteRange(deletion))
                    .hasMessageContaining("request is too large");
        }
        String remedy = "no previous values, or raise the limit limit=message-memory-bytes";
        Await.until("the warning", PATIENCE, () -> member.log().sinceMark().contains(remedy));
        assertThat(member.log().sinceMark()).containsOnlyOnce(remedy);
    }

    private void putAtOnceOverHttp() {
        HttpRequest put =
                at("/kv/http")
                        .PUT(HttpRequest.BodyPublishers.ofString("v".repeat(1_000_000)))
                        .build();
        var responses =
                IntStream.range(0, 30)
                        .mapToObj(i -> http.sendAsync(put, HttpResponse.BodyHandlers.discarding()))
                        .toList();
        assertThat(responses.stream().map(response -> response.join().statusCode()))
                .isSubsetOf(200, 201);
    }

    /** Prints no values if it fails. */
    private static void assertAll(List<KeyValue> keys, boolean reversed) {
        assertThat(keys.size()).isEqualTo(KEYS);
        for (int i = 0; i < KEYS; i++) {
            KeyValue found = keys.get(reversed ? KEYS - 1 - i : i);
            assertThat(found.getKey().toStringUtf8()).isEqualTo(key(i));
            assertThat(found.getValue().toStringUtf8().equals(value(i))).as(key(i)).isTrue();
        }
    }

    private HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(URI.create(member.clientUrl() + path)).timeout(PATIENCE);
    }

    private static void assertValues(List<String> values) {
        assertThat(values.equals(IntStream.range(0, KEYS).mapToObj(SmallMemberIT::value).toList()))
                .as("all values, of which %d have come", values.size())
                .isTrue();
    }

    /**
     * @param body JSON with single quotes
     */
    private HttpRequest.Builder post(String path, String body) {
        return at(path).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private Stream<String> lines(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofLines()).body();
    }

    private JsonNode json(HttpRequest.Builder request) throws Exception {
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new ObjectMapper().readTree(response.body());
    }

    private void awaitMetric(String series, DoublePredicate wanted) {
        Await.until(
                series, Duration.ofSeconds(20), () -> wanted.test(new Http(member).metric(series)));
    }
}
