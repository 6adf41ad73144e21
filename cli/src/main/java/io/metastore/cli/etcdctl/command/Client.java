package io.metastore.cli.etcdctl.command;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.cli.etcdctl.flags.Arguments;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.client.MetaStore;
import io.metastore.client.grpc.GrpcConnection;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A signed-in connection to a member of {@code --endpoints} that responds. Requests wait for the
 * connection until their timeout, so a member may restart meanwhile.
 */
public final class Client implements AutoCloseable {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private final ClusterConnection connection;
    private final Channel channel;
    private final long timeoutMillis;

    private Client(ClusterConnection connection, Channel channel, long timeoutMillis) {
        this.connection = connection;
        this.channel = channel;
        this.timeoutMillis = timeoutMillis;
    }

    static Client open(Arguments arguments, Credentials credentials) {
        ConnectionOptions options = options(arguments);
        ClusterConnection connection = ClusterConnection.open(options);
        long timeoutMillis = options.commandTimeout().toMillis();
        try {
            String token = token(connection.channel(), credentials, timeoutMillis);
            Channel channel =
                    token.isEmpty()
                            ? connection.channel()
                            : with(connection.channel(), TOKEN, token);
            return new Client(connection, channel, timeoutMillis);
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    static ConnectionOptions options(Arguments arguments) {
        try {
            var options = ConnectionOptions.of(arguments::text);
            if (options.hasNoEndpoints()) {
                throw new CommandFailure(
                        ExitCodes.BAD_CONNECTION, "etcdclient: no available endpoints");
            }
            if (EtcdctlTls.appliesTo(arguments)) {
                options.chooseTlsLikeEtcdctl();
            }
            return options;
        } catch (IllegalArgumentException wrong) {
            // Etcdctl tries to connect to it until its timeout.
            throw new CommandFailure(ExitCodes.ERROR, String.valueOf(wrong.getMessage()));
        }
    }

    private static String token(Channel channel, Credentials credentials, long timeoutMillis) {
        if (credentials.user().isEmpty() || credentials.password().isEmpty()) {
            return credentials.token();
        }
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder()
                        .setName(credentials.user())
                        .setPassword(credentials.password())
                        .build();
        try {
            return limited(AuthGrpc.newBlockingStub(channel), timeoutMillis)
                    .authenticate(request)
                    .getToken();
        } catch (StatusRuntimeException e) {
            if (EtcdError.AUTH_NOT_ENABLED.message().equals(e.getStatus().getDescription())) {
                return "";
            }
            throw new CommandFailure(ExitCodes.BAD_CONNECTION, RpcErrors.message(e), e);
        }
    }

    private static Channel with(Channel channel, Metadata.Key<String> key, String value) {
        var headers = new Metadata();
        headers.put(key, value);
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static <S extends AbstractStub<S>> S limited(S stub, long timeoutMillis) {
        return stub.withWaitForReady().withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /** A stub for one short request. */
    public <S extends AbstractStub<S>> S stub(Function<Channel, S> type) {
        return limited(type.apply(channel), timeoutMillis);
    }

    /** A stub for requests that take as long as they need. */
    public <S extends AbstractStub<S>> S patientStub(Function<Channel, S> type) {
        return type.apply(channel).withWaitForReady();
    }

    /** A stub for streams that end when the member loses its leader. */
    public <S extends AbstractStub<S>> S stubWithLeader(Function<Channel, S> type) {
        return type.apply(with(channel, HAS_LEADER, "true")).withWaitForReady();
    }

    /** For sessions and locks. Closing it leaves this connection open. */
    public MetaStore store() {
        return MetaStore.of(new GrpcConnection(channel, Duration.ofMillis(timeoutMillis)));
    }

    @Override
    public void close() {
        connection.close();
    }
}
