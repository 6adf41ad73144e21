package io.metastore.rest.twins;

import static io.metastore.rest.twins.Twins.CALLER;
import static io.metastore.rest.twins.Twins.bytes;
import static io.metastore.rest.twins.Twins.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.watch.WatchPermission;
import io.metastore.watch.WatchSink;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls that tell about changes. Both watches start in the past, so nobody has to wait. */
final class WatchTwins {
    private static final String PATH = "/api/v1/watch";
    private static final String DATA = "data: ";

    private final Twins twins;

    WatchTwins(Twins twins) {
        this.twins = twins;
    }

    void compare() throws Exception {
        var put = PutRequest.newBuilder().setKey(bytes("w")).setValue(bytes("seen")).build();
        long revision = join(twins.grpc().tenant().kv().put(put, CALLER)).getHeader().getRevision();
        join(twins.rest().node().tenant().kv().put(put, CALLER));

        String query = "?key=w&startRevision=" + revision;
        twins.compare("GET", PATH, event("GET", query, ""), () -> event(revision));
        String body = "{\"key\":\"w\",\"startRevision\":" + revision + "}";
        twins.compare("POST", PATH, event("POST", "", body), () -> event(revision));
    }

    /** The first event over HTTP. */
    private String event(String method, String query, String body) throws Exception {
        var request =
                twins.rest()
                        .http()
                        .request(PATH + query)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body))
                        .build();
        var response = twins.rest().http().client().send(request, BodyHandlers.ofLines());
        try (Stream<String> lines = response.body()) {
            String data =
                    lines.filter(line -> line.startsWith(DATA) && line.contains("events"))
                            .findFirst()
                            .orElseThrow();
            JsonNode event = new ObjectMapper().readTree(data.substring(DATA.length()));
            return text(
                    event.at("/events/0/type").asText(),
                    event.at("/events/0/value").asText(),
                    event.at("/events/0/modRevision").asLong());
        }
    }

    /** The first event as a watcher of gRPC gets it. */
    private String event(long revision) throws Exception {
        ExecutorService eventLoop = Executors.newSingleThreadExecutor();
        try {
            FirstEvent first = new FirstEvent();
            var stream = twins.grpc().tenant().watches().open(first, eventLoop);
            var request =
                    WatchCreateRequest.newBuilder().setKey(bytes("w")).setStartRevision(revision);
            eventLoop.execute(() -> stream.create(request.build(), WatchPermission.EVERYTHING));
            Event event = first.event.get(120, TimeUnit.SECONDS);
            eventLoop.submit(stream::close).get();
            return text(
                    event.getType().name().toLowerCase(Locale.ROOT),
                    event.getKv().getValue().toStringUtf8(),
                    event.getKv().getModRevision());
        } finally {
            eventLoop.shutdown();
        }
    }

    private static String text(String type, String value, long revision) {
        return type + " " + value + " at " + revision;
    }

    private static final class FirstEvent implements WatchSink {
        private final CompletableFuture<Event> event = new CompletableFuture<>();

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchResponse response) {
            if (response.getEventsCount() > 0) {
                event.complete(response.getEvents(0));
            }
        }

        @Override
        public void fail(EtcdError error) {
            event.completeExceptionally(error.exception());
        }
    }
}
