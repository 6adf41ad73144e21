package io.metastore.s3;

import io.metastore.jdk.Background;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * One attempt of the SDK to send a request with a body. Java's sockets have no time limit for
 * writes, so a timer breaks the connection if the other side stops reading. One thread sends, and
 * any may abort.
 */
final class Transmission implements ExecutableHttpRequest {
    /** Signatures do not cover this header. */
    private static final String EXPECT = "Expect";

    private static final int CHECKS_PER_LIMIT = 10;

    private final SdkHttpClient connections;
    private final HttpExecuteRequest request;
    private final ScheduledExecutorService timer;
    private final Duration stallMax;
    private volatile @Nullable ExecutableHttpRequest sending;
    private volatile long progressNanos;
    private volatile boolean writing;
    private volatile boolean aborted;

    Transmission(
            SdkHttpClient connections,
            HttpExecuteRequest request,
            ScheduledExecutorService timer,
            Duration stallMax) {
        this.connections = connections;
        this.request = request;
        this.timer = timer;
        this.stallMax = stallMax;
    }

    /**
     * Sends the body without asking first, because Java drops the text of a refusal of {@code
     * Expect: 100-continue}. If the store hangs up during the body, Java drops even the status, and
     * only asking reveals it.
     */
    @Override
    public HttpExecuteResponse call() throws IOException {
        SdkHttpRequest asking = request.httpRequest();
        try {
            return send(asking.toBuilder().removeHeader(EXPECT).build());
        } catch (IOException e) {
            if (aborted || !writing || asking.firstMatchingHeader(EXPECT).isEmpty()) {
                throw e;
            }
            return send(asking);
        }
    }

    private HttpExecuteResponse send(SdkHttpRequest head) throws IOException {
        writing = false;
        var execution =
                HttpExecuteRequest.builder().request(head).contentStreamProvider(this::body);
        ExecutableHttpRequest prepared = connections.prepareRequest(execution.build());
        sending = prepared;
        long period = stallMax.toNanos() / CHECKS_PER_LIMIT;
        Future<?> watch =
                timer.scheduleWithFixedDelay(
                        Background.vital(this::check), period, period, TimeUnit.NANOSECONDS);
        try {
            return prepared.call();
        } catch (IOException | RuntimeException e) {
            if (aborted) {
                throw new SocketTimeoutException(
                        "the upload made no progress for %d s".formatted(stallMax.toSeconds()));
            }
            throw e;
        } finally {
            watch.cancel(false);
        }
    }

    /** The next part is read when the last one has been written. */
    private InputStream body() {
        return new FilterInputStream(request.contentStreamProvider().orElseThrow().newStream()) {
            @Override
            public int read(byte[] target, int from, int length) throws IOException {
                int count = super.read(target, from, length);
                progressNanos = System.nanoTime();
                writing = count >= 0;
                return count;
            }
        };
    }

    private void check() {
        if (writing && System.nanoTime() - progressNanos >= stallMax.toNanos()) {
            abort();
        }
    }

    @Override
    public void abort() {
        aborted = true;
        ExecutableHttpRequest current = sending;
        if (current != null) {
            current.abort();
        }
    }
}
