package io.metastore.message;

import static io.metastore.grpc.GrpcFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.connection.PreparedConnections;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DrainTest {
    /** Makes the channel unwritable, but the socket takes it at once. */
    private static final int PART_BYTES = 70_000;

    private static final int PARTS = 20;

    private final Vertx vertx = Vertx.vertx();
    private int next;

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @Test
    void a_writer_that_counts_after_its_write_sends_each_part_once() {
        Buffer body =
                body(
                        response -> {
                            Drain.whenever(response, () -> writeParts(response));
                            writeParts(response);
                        });

        assertThat(body.length()).isEqualTo(PARTS * PART_BYTES);
        for (int part = 0; part < PARTS; part++) {
            assertThat(body.getInt(part * PART_BYTES)).isEqualTo(part);
        }
    }

    @Test
    void a_writer_that_does_not_wait_is_not_woken() {
        Buffer body =
                body(
                        response -> {
                            Drain.whenever(response, () -> next++).onlyIf(() -> false);
                            response.write(part())
                                    .onSuccess(
                                            sent ->
                                                    vertx.runOnContext(
                                                            later -> response.end(part())));
                        });

        assertThat(body.length()).isEqualTo(2 * PART_BYTES);
        assertThat(next).isZero();
    }

    @Test
    void a_writer_that_waits_once_is_called_once() {
        Buffer body =
                body(
                        response -> {
                            Drain.once(
                                    response,
                                    () -> {
                                        next++;
                                        response.write(part());
                                        vertx.runOnContext(later -> response.end());
                                    });
                            response.write(part());
                            response.write(part());
                        });

        assertThat(body.length()).isEqualTo(3 * PART_BYTES);
    }

    @Test
    void streams_that_always_have_data_share_a_small_window() {
        int streams = 10;
        int[] parts = new int[streams];
        Promise<int[]> shares = Promise.promise();
        List<HttpServerResponse> responses = new ArrayList<>();
        Router router = Router.router(vertx);
        PreparedConnections.on(router);
        router.route()
                .handler(
                        routing -> {
                            HttpServerResponse response = routing.response();
                            int stream = responses.size();
                            responses.add(response);
                            Runnable writer =
                                    () -> {
                                        while (next < streams * PARTS
                                                && !response.writeQueueFull()) {
                                            response.write(part());
                                            parts[stream]++;
                                            if (++next == streams * PARTS) {
                                                shares.complete(parts);
                                            }
                                        }
                                    };
                            if (responses.size() == streams) {
                                writer.run();
                            }
                            Drain.whenever(response, writer);
                        });
        int port =
                await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                        .actualPort();
        var client =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setProtocolVersion(HttpVersion.HTTP_2)
                                .setHttp2ClearTextUpgrade(false));
        for (int i = 0; i < streams; i++) {
            await(client.request(HttpMethod.GET, port, "127.0.0.1", "/")).send();
        }

        assertThat(Arrays.stream(await(shares.future()))).allMatch(share -> share >= PARTS / 2);
    }

    private void writeParts(HttpServerResponse response) {
        while (next < PARTS && !response.writeQueueFull()) {
            response.write(part());
            if (++next == PARTS) {
                response.end();
            }
        }
    }

    private Buffer part() {
        return Buffer.buffer(new byte[PART_BYTES]).setInt(0, next);
    }

    /** What a client receives from a writer that starts after the request has been read. */
    private Buffer body(Consumer<HttpServerResponse> writer) {
        var server = vertx.createHttpServer();
        server.requestHandler(
                request ->
                        vertx.runOnContext(
                                later -> writer.accept(request.response().setChunked(true))));
        int port = await(server.listen(0, "127.0.0.1")).actualPort();
        HttpClientRequest request =
                await(vertx.createHttpClient().request(HttpMethod.GET, port, "127.0.0.1", "/"));
        var body = request.response().compose(HttpClientResponse::body);
        request.end();
        return await(body);
    }
}
