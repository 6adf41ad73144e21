package io.metastore.cli.command;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.client.MetaStore;
import io.metastore.client.grpc.ConnectionOptions.User;
import io.metastore.client.grpc.GrpcConnection;
import io.metastore.client.grpc.SignIn;
import java.time.Duration;
import java.util.concurrent.CompletionException;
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
            Channel channel = signedIn(connection.channel(), credentials, timeoutMillis);
            return new Client(connection, channel, timeoutMillis);
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    static ConnectionOptions options(Arguments arguments) {
        try {
            var options = ConnectionOptions.ofEtcdctl(arguments);
            if (options.hasNoEndpoints()) {
                throw new CommandFailure(
                        ExitCode.BAD_CONNECTION, "etcdclient: no available endpoints");
            }
            if (EtcdctlTls.appliesTo(arguments)) {
                options.chooseTlsLikeEtcdctl();
            }
            return options;
        } catch (IllegalArgumentException wrong) {
            // Etcdctl tries to connect to it until its timeout.
            throw new CommandFailure(String.valueOf(wrong.getMessage()));
        }
    }

    /** Signs in at once, because a wrong password has an exit code of its own. */
    private static Channel signedIn(Channel channel, Credentials credentials, long timeoutMillis) {
        if (credentials.user().isEmpty() || credentials.password().isEmpty()) {
            return credentials.token().isEmpty()
                    ? channel
                    : with(channel, TOKEN, credentials.token());
        }
        var signIn =
                new SignIn(
                        channel,
                        () -> new User(credentials.user(), credentials.password()),
                        () ->
                                CallOptions.DEFAULT
                                        .withWaitForReady()
                                        .withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS));
        try {
            var unused = signIn.token().toCompletableFuture().join();
            return ClientInterceptors.intercept(channel, signIn);
        } catch (CompletionException e) {
            StatusRuntimeException cause = Status.fromThrowable(e).asRuntimeException();
            throw new CommandFailure(ExitCode.BAD_CONNECTION, RpcErrors.message(cause), cause);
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

    public StatusResponse status() {
        return stub(MaintenanceGrpc::newBlockingStub).status(StatusRequest.getDefaultInstance());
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
