package io.metastore.peer;

import com.google.protobuf.BytesValue;
import com.google.protobuf.StringValue;
import io.metastore.Eventually;
import io.metastore.address.PeerAddress;
import io.metastore.peer.RequestType.Lane;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Two members of one cluster, of which the second listens on a loopback port. */
final class TestPeers {
    static final long ONE = 1;
    static final long TWO = 2;
    static final String CLUSTER = "cluster";

    /** Longer than any pause of a busy machine. */
    static final int SILENCE_MILLIS = 60_000;

    private static final int CONNECT_MILLIS = 120_000;
    private static final int SECONDS_MAX = 120;

    static final RequestType<StringValue, StringValue> ECHO =
            new RequestType<>(1, StringValue.parser(), StringValue.parser(), Lane.ORDERED);
    static final RequestType<BytesValue, BytesValue> LARGE =
            new RequestType<>(2, BytesValue.parser(), BytesValue.parser(), Lane.BULK);
    static final RequestType<StringValue, StringValue> OPEN =
            new RequestType<>(3, StringValue.parser(), StringValue.parser(), Lane.ORDERED, true);

    private TestPeers() {}

    static PeerSettings settings(String cluster, long memberId) {
        return settings(new PeerIdentity(cluster, memberId), SILENCE_MILLIS);
    }

    static PeerSettings settings(PeerIdentity self, int silenceMillis) {
        return new PeerSettings(
                self,
                PeerLevels.NONE,
                Optional.empty(),
                CONNECT_MILLIS,
                silenceMillis,
                PeerTraffic.NONE);
    }

    static PeerTransport transport(PeerIdentity self, InetSocketAddress to) {
        return transport(settings(self, SILENCE_MILLIS), to.getPort());
    }

    static PeerTransport transport(PeerSettings settings, int port) {
        var address = new PeerAddress("127.0.0.1", port, false);
        return new PeerTransport(settings, member -> List.of(address), Runnable::run);
    }

    static PeerListener listener(InetSocketAddress at, RequestHandlers handlers)
            throws IOException {
        var listener =
                new PeerListener(
                        settings(CLUSTER, TWO),
                        PeerLimits.NONE,
                        id -> id == ONE,
                        handlers,
                        OriginCheck.OFF);
        listener.open(at, false);
        return listener;
    }

    static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    static CompletableFuture<String> send(
            PeerTransport transport, RequestType<StringValue, StringValue> type, String text) {
        return send(transport, type, text, SILENCE_MILLIS);
    }

    static CompletableFuture<String> send(
            PeerTransport transport,
            RequestType<StringValue, StringValue> type,
            String text,
            long timeoutMillis) {
        var answer = new CompletableFuture<String>();
        transport.send(
                TWO,
                type,
                StringValue.of(text),
                timeoutMillis,
                new AnswerReceiver<StringValue>() {
                    @Override
                    public void answered(StringValue value) {
                        answer.complete(value.getValue());
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        answer.completeExceptionally(failure);
                    }
                });
        return answer;
    }

    /** Repeats a request until it is answered. Connections may end at any time in some tests. */
    static String answer(PeerTransport transport, String text) {
        var answer = new AtomicReference<String>();
        Eventually.until(
                "an answer to " + text,
                () -> {
                    try {
                        answer.set(send(transport, ECHO, text).join());
                    } catch (CompletionException e) {
                        return false;
                    }
                    return true;
                });
        return answer.get();
    }

    static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    static RequestFailure failure(CompletableFuture<?> future) {
        try {
            Object answer = future.get(SECONDS_MAX, TimeUnit.SECONDS);
            throw new AssertionError("answered with " + answer);
        } catch (ExecutionException e) {
            return (RequestFailure) e.getCause();
        } catch (TimeoutException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
