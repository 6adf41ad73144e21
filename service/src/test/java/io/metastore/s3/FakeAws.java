package io.metastore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.metastore.tls.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** As much of STS, a container's credentials and S3 as one object needs, on one local port. */
final class FakeAws implements AutoCloseable {
    private static final String MARK = "x-amz-meta-metastore-upload";

    /** How S3 responds to the request that completes an upload. */
    enum Completion {
        DONE,
        /** As to a repetition, after the response to the first request was lost. */
        DONE_BEFORE,
        /** The upload was aborted, and an older object has its name. */
        ABORTED
    }

    /** The access keys with which requests to S3 were signed. */
    final List<String> keys = new CopyOnWriteArrayList<>();

    final List<String> partDigests = new CopyOnWriteArrayList<>();
    volatile boolean rejectsRoles;
    volatile boolean lacksKmsKey;
    volatile Completion completion = Completion.DONE;

    /** Each of these takes one request, before its body is read. */
    final Queue<HttpHandler> next = new ConcurrentLinkedQueue<>();

    final List<Headers> headers = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private volatile String mark = "";

    FakeAws() throws IOException {
        this(HttpServer.create());
    }

    private FakeAws(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    static FakeAws withTls(Identity identity) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        char[] password = {};
        store.setKeyEntry(
                "s3", identity.key(), password, identity.chain().toArray(Certificate[]::new));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new FakeAws(server);
    }

    /** Lets the next request get this response. */
    void respondOnce(int status, String text) {
        next.add(
                exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    respond(exchange, status, text);
                });
    }

    URI endpoint() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        headers.add(exchange.getRequestHeaders());
        HttpHandler special = next.poll();
        if (special != null) {
            special.handle(exchange);
            return;
        }
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (body.startsWith("Action=")) {
            assumeRole(exchange, body.substring("Action=".length(), body.indexOf('&')));
        } else if (exchange.getRequestURI().getPath().equals("/container")) {
            respond(
                    exchange,
                    200,
                    """
                    {"AccessKeyId": "container", "SecretAccessKey": "s", "Token": "t",
                     "Expiration": "2999-01-01T00:00:00Z"}
                    """);
        } else {
            String signature = exchange.getRequestHeaders().getFirst("Authorization");
            keys.add(signature.replaceFirst(".*Credential=([^/]*)/.*", "$1"));
            store(exchange, String.valueOf(exchange.getRequestURI().getQuery()));
        }
    }

    private void assumeRole(HttpExchange exchange, String action) throws IOException {
        if (rejectsRoles) {
            String error = error("AccessDenied", "Not authorized to perform sts:" + action);
            respond(exchange, 403, element("ErrorResponse", error));
        } else {
            String result = element(action + "Result", credentials(action));
            respond(exchange, 200, element(action + "Response", result));
        }
    }

    private void store(HttpExchange exchange, String query) throws IOException {
        String method = exchange.getRequestMethod();
        if (query.startsWith("session")) {
            respond(exchange, 200, element("CreateSessionResult", credentials("session")));
        } else if (lacksKmsKey) {
            respond(exchange, 403, error("AccessDenied", "not authorized: kms:GenerateDataKey"));
        } else if (query.startsWith("uploads")) {
            mark = String.valueOf(exchange.getRequestHeaders().getFirst(MARK));
            respond(
                    exchange,
                    200,
                    element("InitiateMultipartUploadResult", element("UploadId", "1")));
        } else if (method.equals("PUT")) {
            partDigests.addAll(exchange.getRequestHeaders().getOrDefault("Content-MD5", List.of()));
            respond(exchange, 200, "");
        } else if (method.equals("GET")) {
            exchange.getResponseHeaders()
                    .add(MARK, completion == Completion.ABORTED ? "old" : mark);
            respond(exchange, 206, "x");
        } else if (completion == Completion.DONE) {
            respond(exchange, 200, element("CompleteMultipartUploadResult", ""));
        } else {
            respond(exchange, 404, error("NoSuchUpload", "The upload does not exist"));
        }
    }

    private static String credentials(String key) {
        return element(
                "Credentials",
                element("AccessKeyId", key)
                        + element("SecretAccessKey", "s")
                        + element("SessionToken", "t")
                        + element("Expiration", "2999-01-01T00:00:00Z"));
    }

    static String error(String code, String message) {
        return element("Error", element("Code", code) + element("Message", message));
    }

    static String element(String name, String content) {
        return "<%1$s>%2$s</%1$s>".formatted(name, content);
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
