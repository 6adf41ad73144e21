package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.app.metrics.HttpMetrics;
import io.metastore.app.metrics.Scrape;
import io.metastore.events.SlowWork;
import io.metastore.http.HttpFixture;
import io.metastore.message.MessageWork;
import io.metastore.node.SoloMember;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.rest.RestRoutes;
import io.metastore.rest.routing.Endpoint;
import io.metastore.rest.routing.RestSettings;
import io.metastore.rest.routing.Route;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** What operators learn of requests over HTTP. */
final class RestObserversTest {
    private static final RestSettings SETTINGS =
            new RestSettings(
                    Set.of(), Set.of(), false, SoloMember.REQUEST_BYTES_MAX, () -> 1_000, false);

    private final ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    lines.add(line.getMessage());
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    @Test
    void requests_are_counted_by_route_and_status_and_slow_ones_have_their_id_in_the_log()
            throws Exception {
        Scrape scrape = new Scrape();
        // Each look at the clock takes a minute, so the time of the start is over at once.
        AtomicLong nanos = new AtomicLong();
        var slow =
                new SlowWork(
                        "answering",
                        "busy",
                        () -> 0,
                        () -> nanos.addAndGet(TimeUnit.MINUTES.toNanos(1)));
        var observers = List.of(new HttpMetrics(scrape.registry()), new RestLog(slow));
        Logger log = Logger.getLogger(RestLog.class.getName());
        log.addHandler(handler);
        try (SoloMember member = new SoloMember()) {
            var routes =
                    new RestRoutes(
                            member.node(),
                            member.node().tenant().callers(),
                            observers,
                            SETTINGS,
                            new MessageWork(AmpleMemory::open));
            try (HttpFixture http =
                    new HttpFixture(router -> router.route().handler(routes.paths()))) {
                var request = http.request("/kv/a/b").header("X-Request-Id", "id-of-the-client");
                var response = http.send(request.build());
                assertThat(response.headers().firstValue("Request-Id"))
                        .contains("id-of-the-client");

                String counted =
                        "metastore_http_requests_total{method=\"GET\",route=\"/kv/{key}\",status=\"404\"}";
                // The request ends a moment after its answer. The time limit ends the wait.
                while (scrape.samples().getOrDefault(counted, 0.0) < 1) {
                    Thread.onSpinWait();
                }
                assertThat(String.join("\n", lines)).contains("request-id=id-of-the-client");
            }
        } finally {
            log.removeHandler(handler);
        }
    }

    @Test
    void the_routes_of_all_tenants_are_counted_together() {
        Scrape scrape = new Scrape();
        var metrics = new HttpMetrics(scrape.registry());
        for (String tenant : List.of("acme", "globex")) {
            Endpoint own = call -> CompletableFuture.failedStage(new IllegalStateException(tenant));
            metrics.ended(Route.get("/kv/{key}", own), 200);
        }
        assertThat(scrape.samples())
                .containsEntry(
                        "metastore_http_requests_total{method=\"GET\",route=\"/kv/{key}\",status=\"200\"}",
                        2.0);
    }
}
