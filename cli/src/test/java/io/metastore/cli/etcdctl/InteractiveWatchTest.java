package io.metastore.cli.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.WatchGrpc.WatchImplBase;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class InteractiveWatchTest {
    @Test
    void watchers_are_added_line_by_line() {
        try (CannedServer server = new CannedServer(new OneEventPerWatcher())) {
            EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());
            String lines = "watch greeting -- printenv ETCD_WATCH_VALUE\nget greeting\n";
            InputStream input =
                    new SequenceInputStream(
                            new ByteArrayInputStream(lines.getBytes(UTF_8)),
                            new EndAfterOutput(etcdctl));

            int code = etcdctl.run(input, List.of("watch", "-i"));

            assertThat(etcdctl.out()).isEqualTo("PUT\ngreeting\nhello\n\"hello\"\n");
            assertThat(etcdctl.err())
                    .isEqualTo(
                            """
                            Invalid command get greeting (only support watch)
                            Error: error reading watch request line: EOF
                            """);
            assertThat(code).isEqualTo(3);
        }
    }

    /** Input that ends when the command for the event has run. */
    private static final class EndAfterOutput extends InputStream {
        private final EtcdctlRun etcdctl;

        EndAfterOutput(EtcdctlRun etcdctl) {
            this.etcdctl = etcdctl;
        }

        @Override
        public int read() {
            while (!etcdctl.out().endsWith("\"hello\"\n")) {
                Thread.onSpinWait();
            }
            return -1;
        }
    }

    private static final class OneEventPerWatcher extends WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> to) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    KeyValue put =
                            KeyValue.newBuilder()
                                    .setKey(request.getCreateRequest().getKey())
                                    .setValue(ByteString.copyFromUtf8("hello"))
                                    .build();
                    to.onNext(WatchResponse.newBuilder().setCreated(true).build());
                    to.onNext(
                            WatchResponse.newBuilder()
                                    .addEvents(Event.newBuilder().setKv(put))
                                    .build());
                }

                @Override
                public void onError(Throwable failure) {
                    // The client has cancelled the stream.
                }

                @Override
                public void onCompleted() {
                    to.onCompleted();
                }
            };
        }
    }
}
