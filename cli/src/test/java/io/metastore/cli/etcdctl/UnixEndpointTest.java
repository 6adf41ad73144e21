package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.tool.Endpoint;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that are reached by a socket on this machine. */
final class UnixEndpointTest {
    @ParameterizedTest
    @CsvSource({
        "unix:member.sock, member.sock, false",
        "unix://localhost:2379, localhost:2379, false",
        "unixs:///run/member.sock, /run/member.sock, true",
    })
    void etcds_forms_name_a_socket(String text, String path, boolean tls) {
        Endpoint endpoint = Endpoint.parse(text);

        assertThat(endpoint.isUnix()).isTrue();
        assertThat(endpoint.host()).isEqualTo(path);
        assertThat(endpoint.usesTls()).isEqualTo(tls);
    }

    @Test
    void a_command_reads_from_it(@TempDir Path directory) throws Exception {
        Path socket = directory.resolve("member.sock");
        var network = new NioEventLoopGroup(1);
        Server server =
                NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                        .channelType(NioServerDomainSocketChannel.class)
                        .bossEventLoopGroup(network)
                        .workerEventLoopGroup(network)
                        .addService(new Keys())
                        .build()
                        .start();
        try {
            var script = new EtcdctlRun("unix://" + socket);

            assertThat(script.run("get", "a")).isZero();
            assertThat(script.out()).isEqualTo("a\n1\n");
        } finally {
            server.shutdownNow();
            var unused = network.shutdownGracefully();
        }
    }

    private static final class Keys extends KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            var value = ByteString.copyFromUtf8("1");
            KeyValue entry = KeyValue.newBuilder().setKey(request.getKey()).setValue(value).build();
            observer.onNext(RangeResponse.newBuilder().addKvs(entry).setCount(1).build());
            observer.onCompleted();
        }
    }
}
