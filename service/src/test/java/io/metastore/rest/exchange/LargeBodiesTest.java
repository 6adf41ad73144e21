package io.metastore.rest.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.http.HttpFixture;
import io.metastore.rest.RestFixture;
import io.metastore.rest.routing.Route;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class LargeBodiesTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void large_work_runs_where_clients_take_turns_and_returns_to_the_event_loop() throws Exception {
        Route route = Route.get("/work", LargeBodiesTest::threads);
        try (HttpFixture http = RestFixture.serve(REST.node(), route)) {
            assertThat(http.get("/work").body()).matches("metastore-message.* then .*eventloop.*");
        }
    }

    private static CompletionStage<Reply> threads(Call call) {
        return call.exchange()
                .work(Exchange.BYTES_AT_ONCE_MAX + 1, () -> Thread.currentThread().getName())
                .thenApply(worker -> worker + " then " + Thread.currentThread().getName())
                .thenApply(text -> exchange -> exchange.begin(200, 1).end(text));
    }
}
