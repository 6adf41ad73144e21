package io.metastore.rest.reference;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Reply;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.yaml.snakeyaml.Yaml;

/** The description of the interface for tools: {@code /q/openapi}. Event loop. */
public final class OpenApi {
    private static final int OK = 200;
    private static final String RESOURCE = "/rest/openapi.yaml";

    private OpenApi() {}

    /** The description in YAML, as it is written. */
    public static String text() {
        try (InputStream yaml = OpenApi.class.getResourceAsStream(RESOURCE)) {
            return new String(
                    Objects.requireNonNull(yaml, RESOURCE).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static CompletionStage<Reply> get(Call call) {
        boolean json = call.parameters().choice("format", List.of("yaml", "json")).equals("json");
        return call.exchange()
                .work(Exchange.BYTES_AT_ONCE_MAX + 1, () -> json ? Translated.JSON : text())
                .thenApply(text -> reply(text, json ? "application/json" : "application/yaml"));
    }

    /** Translated only once, because anybody may ask for it at any rate. */
    private static final class Translated {
        private static final String JSON = json();

        private static String json() {
            Object document = new Yaml().load(text());
            try {
                return new ObjectMapper().writeValueAsString(document);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("the description has no JSON form", e);
            }
        }
    }

    private static Reply reply(String text, String type) {
        return exchange -> {
            exchange.begin(OK, exchange.revision()).putHeader(HttpHeaders.CONTENT_TYPE, type);
            exchange.end(Buffer.buffer(text));
        };
    }
}
