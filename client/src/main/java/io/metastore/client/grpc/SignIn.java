package io.metastore.client.grpc;

import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.recipe.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the token of a user to each call, and renews it before it expires. If a member rejects the
 * token all the same, a call with one request is repeated with a new one. Any thread.
 */
public final class SignIn implements ClientInterceptor {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * For a user without a token, whom a certificate names. A member refuses a request during which
     * users or roles have changed, without any effect, so it is repeated.
     */
    public static final ClientInterceptor BY_CERTIFICATE =
            new ClientInterceptor() {
                @Override
                public <Q, A> ClientCall<Q, A> interceptCall(
                        MethodDescriptor<Q, A> method, CallOptions given, Channel next) {
                    if (!method.getType().clientSendsOneMessage()) {
                        return next.newCall(method, given);
                    }
                    return new RepeatedCall<>(
                            () ->
                                    new RepeatedCall.Attempt<>(
                                            next.newCall(method, given), SignIn::usersHaveChanged));
                }
            };

    private static boolean usersHaveChanged(Status status) {
        return EtcdError.AUTH_OLD_REVISION.message().equals(status.getDescription());
    }

    /** Knows who signs in. Any thread. */
    @FunctionalInterface
    public interface Account {
        /** Is asked each time, so a password may change. */
        ConnectionOptions.User user();

        /** The last one that the cluster has accepted, for a cluster that lacks the change. */
        default ConnectionOptions.@Nullable User accepted() {
            return null;
        }

        default void accept(ConnectionOptions.User user) {}
    }

    private final Channel channel;
    private final Account account;
    private final Supplier<CallOptions> options;

    // The following fields are guarded by this.
    private @Nullable CompletableFuture<String> current;
    private long renewNanos;
    private boolean renewing;

    /**
     * @param channel the connection to sign in on, without this interceptor
     * @param options those of each request to sign in
     */
    public SignIn(Channel channel, Account account, Supplier<CallOptions> options) {
        this.channel = channel;
        this.account = account;
        this.options = options;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions given, Channel next) {
        if (!method.getType().clientSendsOneMessage()) {
            return next.newCall(method, given.withCallCredentials(new Presented()));
        }
        return new RepeatedCall<>(
                () -> {
                    var token = new Presented();
                    return new RepeatedCall.Attempt<>(
                            next.newCall(method, given.withCallCredentials(token)),
                            token::isRejectedBy);
                });
    }

    /** The token of one call. */
    private final class Presented extends CallCredentials {
        private volatile @Nullable String sent;

        @Override
        public void applyRequestMetadata(
                RequestInfo call, Executor executor, MetadataApplier applier) {
            token().whenComplete(
                            (token, failure) -> {
                                if (failure != null) {
                                    applier.fail(status(Failures.cause(failure)));
                                    return;
                                }
                                sent = token;
                                Metadata headers = new Metadata();
                                if (!token.isEmpty()) {
                                    headers.put(TOKEN, token);
                                }
                                applier.apply(headers);
                            });
        }

        /** A token is outdated after a restart of the member, or a change of users. */
        boolean isRejectedBy(Status status) {
            String token = sent;
            String reason = status.getDescription();
            boolean rejected =
                    token != null
                            && (EtcdError.INVALID_AUTH_TOKEN.message().equals(reason)
                                    || usersHaveChanged(status)
                                    || (token.isEmpty()
                                            && EtcdError.USER_EMPTY.message().equals(reason)));
            if (token != null && rejected) {
                forget(token);
            }
            return rejected;
        }
    }

    /** gRPC allows only a few codes here, and would hide the reason behind another one. */
    private static Status status(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        if (status.getCode() == Status.Code.UNAVAILABLE) {
            return status;
        }
        boolean temporary = failure instanceof MetaStoreException e && e.isTemporary();
        return (temporary ? Status.UNAVAILABLE : Status.UNAUTHENTICATED)
                .withDescription(failure.getMessage());
    }

    private synchronized void forget(String token) {
        if (current != null
                && !current.isCompletedExceptionally()
                && token.equals(current.getNow(null))) {
            current = null;
        }
    }

    /** The present token, or the next one if there is none. Empty if the server needs none. */
    public synchronized CompletionStage<String> token() {
        if (current == null || current.isCompletedExceptionally()) {
            current = authenticate();
        } else if (current.isDone() && !renewing && System.nanoTime() - renewNanos >= 0) {
            renewing = true;
            authenticate().minimalCompletionStage().whenComplete(this::renewed);
        }
        return current;
    }

    /** Called before the token is used. */
    private synchronized String received(String token) {
        renewNanos = System.nanoTime() + TokenLife.renewAfter(token).toNanos();
        return token;
    }

    private synchronized void renewed(@Nullable String token, @Nullable Throwable failure) {
        renewing = false;
        if (token != null) {
            current = CompletableFuture.completedFuture(token);
        }
    }

    private CompletableFuture<String> authenticate() {
        ConnectionOptions.User known;
        try {
            known = account.user();
        } catch (RuntimeException unreadable) {
            return CompletableFuture.failedFuture(unreadable);
        }
        return authenticate(known)
                .exceptionallyCompose(
                        failure -> {
                            ConnectionOptions.User former = account.accepted();
                            return former != null
                                            && !former.equals(known)
                                            && Failures.cause(failure)
                                                    instanceof MetaStoreException e
                                            && e.is(EtcdError.AUTH_FAILED)
                                    ? authenticate(former)
                                    : CompletableFuture.failedFuture(failure);
                        });
    }

    private CompletableFuture<String> authenticate(ConnectionOptions.User known) {
        CompletableFuture<AuthenticateResponse> response = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(AuthGrpc.getAuthenticateMethod(), options.get()),
                AuthenticateRequest.newBuilder()
                        .setName(known.name())
                        .setPassword(known.password())
                        .build(),
                new FirstResponse<>(response));
        return response.thenApply(
                        accepted -> {
                            account.accept(known);
                            return accepted.getToken();
                        })
                .exceptionally(
                        failure -> {
                            if (Failures.cause(failure) instanceof MetaStoreException e
                                    && e.is(EtcdError.AUTH_NOT_ENABLED)) {
                                return "";
                            }
                            throw new CompletionException(Failures.cause(failure));
                        })
                .thenApply(this::received);
    }
}
