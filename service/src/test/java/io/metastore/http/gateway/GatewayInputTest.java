package io.metastore.http.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GatewayInputTest {
    private static final String NO_JSON = "INVALID_ARGUMENT the body is not valid JSON";

    private final List<String> received = new ArrayList<>();
    private final List<Runnable> aside = new ArrayList<>();
    private final GatewayInput input = input(100);

    private GatewayInput input(int bytesMax) {
        return new GatewayInput(
                RangeRequest.getDefaultInstance(),
                new GatewayLimits(bytesMax),
                new Recorder(),
                (bytes, conversion, rest) -> {
                    conversion.run();
                    aside.add(rest);
                });
    }

    private final class Recorder implements GatewayInput.Receiver {
        @Override
        public void received(Message message) {
            received.add(message.toString().trim());
        }

        @Override
        public void inputEnded() {
            received.add("end");
        }

        @Override
        public void inputFailed(Status status) {
            received.add(status.getCode() + " " + status.getDescription());
        }
    }

    private void send(String piece) {
        input.piece(Buffer.buffer(piece));
    }

    @Test
    void messages_may_be_cut_anywhere() {
        for (char letter : "{\"limit\":1}{\"limit\":\"2\"} ".toCharArray()) {
            send(String.valueOf(letter));
        }
        input.end();

        assertThat(received).containsExactly("limit: 1", "limit: 2", "end");
    }

    @Test
    void nothing_is_read_after_a_malformed_message() {
        send("{\"limit\":1}{\"limit\":{}}{\"limit\":3}");
        send("{\"limit\":4}");
        input.end();

        assertThat(received).hasSize(2).first().isEqualTo("limit: 1");
        assertThat(received.get(1)).startsWith("INVALID_ARGUMENT proto: ");
    }

    @Test
    void a_body_that_ends_within_a_message_is_an_error() {
        send("{\"limit\":1}{\"lim");
        input.end();

        assertThat(received).hasSize(2).first().isEqualTo("limit: 1");
        assertThat(received.get(1)).startsWith(NO_JSON).contains("end-of-input");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "trux",
                "{'a'}",
                "{a:1}",
                "{'a':1,}",
                "{'a':01}",
                "{'a':+1}",
                "{'a':NaN}",
                "{'a':1.}",
                "{'a':'\\x'}",
                "{'a':'\t'}",
                "{/**/}",
                "{'a':[}}",
                "{'a':["
            })
    void an_error_in_the_syntax_has_its_place_and_no_word_of_the_parser(String json) {
        send(json.replace('\'', '"'));
        input.end();

        assertThat(received)
                .singleElement()
                .asString()
                .startsWith(NO_JSON + " (line 1:")
                .doesNotContain("Feature", "Source");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE"})
    void other_encodings_are_refused(String encoding) throws Exception {
        input.piece(Buffer.buffer("{\"limit\":{}}".getBytes(encoding)));
        input.end();

        assertThat(received).singleElement().asString().startsWith(NO_JSON);
    }

    @Test
    void a_message_over_the_limit_is_refused_however_short_its_text() {
        // 80 bytes in base64 are 60 in the message, so two of them are too many for 100.
        String sixtyBytes = "A".repeat(80);
        send("{\"key\":\"%s\"}".formatted(sixtyBytes));
        send("{\"key\":\"%s\",\"range_end\":\"%s\"}".formatted(sixtyBytes, sixtyBytes));

        assertThat(received).hasSize(2);
        assertThat(received.get(1))
                .isEqualTo(
                        "RESOURCE_EXHAUSTED grpc: received message larger than max (124 vs. 100)");
    }

    @Test
    void an_endless_value_is_refused_before_it_ends() {
        send("{\"key\":\"");
        send("A".repeat(200));
        assertThat(received).containsExactly("RESOURCE_EXHAUSTED http: request body too large");
        assertThat(input.discardedTooMuch()).isFalse();

        String more = "A".repeat(1 << 20);
        for (int sent = 0; sent <= 16; sent++) {
            send(more);
        }
        assertThat(input.discardedTooMuch()).isTrue();
        assertThat(received).hasSize(1);
    }

    @Test
    void a_large_message_is_converted_aside_and_the_rest_waits_for_it() {
        String large = "{\"limit\":1,\"key\":\"%s\"}".formatted("A".repeat(100_000));
        GatewayInput input = input(200_000);
        input.piece(Buffer.buffer(large + "{\"limit\":2}"));
        assertThat(received).isEmpty();

        aside.remove(0).run();
        assertThat(received).hasSize(2).last().isEqualTo("limit: 2");
        assertThat(aside).isEmpty();
    }

    @Test
    void a_body_ends_after_its_large_message() {
        GatewayInput input = input(200_000);
        input.piece(Buffer.buffer("{\"limit\":[\"%s\"]}".formatted("A".repeat(100_000))));
        aside.remove(0).run();
        input.end();

        assertThat(received).hasSize(1).first().asString().startsWith("INVALID_ARGUMENT proto: ");
    }
}
