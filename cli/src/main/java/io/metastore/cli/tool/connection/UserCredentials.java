package io.metastore.cli.tool.connection;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.CallCredentials;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Signs in with a name and a password before the first request of a connection, and sends the token
 * with every request. Any thread.
 */
final class UserCredentials extends CallCredentials {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final Channel channel;
    private final AuthenticateRequest request;
    private @Nullable ListenableFuture<AuthenticateResponse> response;

    /**
     * @param channel the connection to sign in on, without credentials
     */
    UserCredentials(Channel channel, AuthenticateRequest request) {
        this.channel = channel;
        this.request = request;
    }

    @Override
    public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
        ListenableFuture<AuthenticateResponse> signedIn = signIn();
        signedIn.addListener(() -> apply(signedIn, applier), executor);
    }

    private synchronized ListenableFuture<AuthenticateResponse> signIn() {
        if (response == null) {
            response = AuthGrpc.newFutureStub(channel).authenticate(request);
        }
        return response;
    }

    private static void apply(
            ListenableFuture<AuthenticateResponse> signedIn, MetadataApplier applier) {
        var headers = new Metadata();
        try {
            headers.put(TOKEN, signedIn.get().getToken());
            applier.apply(headers);
        } catch (ExecutionException e) {
            Status status = Status.fromThrowable(e);
            if (EtcdError.AUTH_NOT_ENABLED.message().equals(status.getDescription())) {
                applier.apply(headers);
            } else {
                applier.fail(refusal(status));
            }
        } catch (InterruptedException | CancellationException e) {
            applier.fail(Status.CANCELLED.withCause(e));
        }
    }

    /** gRPC replaces the text of most other codes here, because members usually send them. */
    private static Status refusal(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                ? status
                : Status.UNAUTHENTICATED.withDescription(status.getDescription());
    }
}
