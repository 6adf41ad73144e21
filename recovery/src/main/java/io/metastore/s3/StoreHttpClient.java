package io.metastore.s3;

import io.metastore.jdk.HostAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;
import software.amazon.awssdk.utils.ThreadFactoryBuilder;

/**
 * The SDK's client for URL connections, with {@link StoreSockets}, and with a {@link Transmission}
 * for each request that has a body. Any thread.
 */
public final class StoreHttpClient implements SdkHttpClient {
    /** The time limit for any progress of a request. Completing an upload can take long. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    private static final int CONNECT_MILLIS_MAX = 5_000;

    private final Duration stallMax;
    private final Map<ProxySetting, StoreProxy> proxies = new ConcurrentHashMap<>();
    private final SdkHttpClient connections = UrlConnectionHttpClient.create(this::connection);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1, new ThreadFactoryBuilder().threadNamePrefix("s3-timer").build());
    private @Nullable StoreSockets sockets;

    /** The SDK loads this by name for the clients that it creates itself, such as for roles. */
    public static final class Service implements SdkHttpService {
        @Override
        public SdkHttpClient.Builder<?> createHttpClientBuilder() {
            return new Factory(SILENCE_MAX);
        }
    }

    /** The SDK closes only the clients that it has built. */
    record Factory(Duration stallMax) implements SdkHttpClient.Builder<Factory> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            return new StoreHttpClient(stallMax);
        }
    }

    private StoreHttpClient(Duration stallMax) {
        this.stallMax = stallMax;
        timer.setRemoveOnCancelPolicy(true);
    }

    private HttpURLConnection connection(URI address) {
        try {
            HttpURLConnection connection = open(address);
            if (connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(sockets());
            }
            connection.setConnectTimeout(CONNECT_MILLIS_MAX);
            connection.setReadTimeout(Math.toIntExact(SILENCE_MAX.toMillis()));
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The SDK takes either a proxy or a factory of connections, so this chooses the proxy. */
    private HttpURLConnection open(URI address) throws IOException {
        ProxySetting proxy = ProxySetting.of(address, System.getenv()).orElse(null);
        return proxy == null
                ? HostAddresses.open(address)
                : proxies.computeIfAbsent(proxy, StoreProxy::new).open(address);
    }

    private synchronized StoreSockets sockets() {
        sockets = StoreSockets.current(sockets);
        return sockets;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return request.contentStreamProvider().isEmpty()
                ? connections.prepareRequest(request)
                : new Transmission(connections, request, timer, stallMax);
    }

    @Override
    public String clientName() {
        return connections.clientName();
    }

    @Override
    public void close() {
        timer.shutdown();
        connections.close();
    }
}
