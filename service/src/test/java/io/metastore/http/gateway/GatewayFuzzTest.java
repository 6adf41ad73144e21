package io.metastore.http.gateway;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.Damage;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

final class GatewayFuzzTest {
    private static final byte[] BODY =
            """
            {"compare": [{"result": "EQUAL", "target": 1, "key": "YQ==", "version": "1e1"}],
             "success": [{"request_put": {"key": "YQ==", "value": "\\u0041A==", "lease": 5.0e3}},
                         {"requestTxn": {"failure": [{"request_range": {"key": "YQ", "limit": -1}}]}}],
             "failure": null, "unknown": [[{}], true, 0.5]}
            {}
            """
                    .getBytes(StandardCharsets.UTF_8);

    private static final class Ignored implements GatewayInput.Receiver {
        @Override
        public void received(Message message) {}

        @Override
        public void inputEnded() {}

        @Override
        public void inputFailed(Status status) {}
    }

    @Test
    @Tag("seeded")
    void any_body_is_read_or_refused(TestInfo test) {
        Damage.seeds(test)
                .forEach(
                        seed ->
                                assertThatCode(() -> read(new Random(seed)))
                                        .doesNotThrowAnyException());
    }

    private static void read(Random random) {
        var input =
                new GatewayInput(
                        TxnRequest.getDefaultInstance(),
                        new GatewayLimits(1_000),
                        new Ignored(),
                        (bytes, conversion, rest) -> {
                            conversion.run();
                            rest.run();
                        });
        byte[] body = Damage.to(BODY, random);
        int cut = random.nextInt(body.length + 1);
        input.piece(Buffer.buffer(Arrays.copyOf(body, cut)));
        input.piece(Buffer.buffer(Arrays.copyOfRange(body, cut, body.length)));
        input.end();
    }
}
