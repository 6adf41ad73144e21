package io.metastore.rest.exchange;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.json.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.util.Map;

/**
 * A JSON document, in an envelope below {@code /api/v1}.
 *
 * @param revision the revision of the store that the answer is about
 * @param sizeBytes about how much there is to write
 * @param data writes one value
 */
public record JsonReply(
        int status, long revision, long sizeBytes, JsonContent data, Map<String, String> headers)
        implements Reply {
    public JsonReply {
        headers = Map.copyOf(headers);
    }

    /** A small document. */
    public static JsonReply of(int status, long revision, JsonContent data) {
        return new JsonReply(status, revision, 0, data, Map.of());
    }

    /** A successful answer: an object with the fields that the argument writes. */
    public static JsonReply object(long revision, long sizeBytes, JsonContent fields) {
        return new JsonReply(200, revision, sizeBytes, JsonContent.object(fields), Map.of());
    }

    @Override
    public void send(Exchange exchange) {
        exchange.work(sizeBytes, () -> text(exchange))
                .whenComplete(
                        (text, failure) -> {
                            if (failure == null) {
                                send(exchange, text);
                            } else {
                                Failed.of(exchange, failure).send(exchange);
                            }
                        });
    }

    private void send(Exchange exchange, Buffer text) {
        if (exchange.isOpen()) {
            begin(exchange);
            exchange.end(text);
        }
    }

    /** The document, for a caller that sends it itself. Any thread. */
    public Buffer text(Exchange exchange) {
        return JsonText.of(json -> write(json, exchange));
    }

    /** Sets the status and the headers. */
    public HttpServerResponse begin(Exchange exchange) {
        var response = exchange.begin(status, revision);
        headers.forEach(response::putHeader);
        return response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    }

    private void write(JsonGenerator json, Exchange exchange) throws IOException {
        if (!exchange.isEnveloped()) {
            data.write(json);
            return;
        }
        json.writeStartObject();
        json.writeStringField("code", "OK");
        json.writeStringField("message", "");
        json.writeNumberField("revision", revision);
        json.writeStringField("requestId", exchange.requestId());
        json.writeFieldName("data");
        data.write(json);
        json.writeEndObject();
    }
}
