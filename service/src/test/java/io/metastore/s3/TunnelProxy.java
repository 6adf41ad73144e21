package io.metastore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP proxy that demands a password, and leads every CONNECT to one local port. */
final class TunnelProxy implements AutoCloseable {
    /** The first lines of the requests that had the password. */
    final List<String> tunnels = new CopyOnWriteArrayList<>();

    final AtomicInteger wrongPasswords = new AtomicInteger();

    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String expected;
    private final int targetPort;

    TunnelProxy(String userAndPassword, int targetPort) throws IOException {
        this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.expected =
                "Basic " + Base64.getEncoder().encodeToString(userAndPassword.getBytes(UTF_8));
        this.targetPort = targetPort;
        var unused = threads.submit(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private Void accept() throws IOException {
        while (true) {
            Socket client = server.accept();
            var unused = threads.submit(() -> serve(client));
        }
    }

    private long serve(Socket client) throws IOException {
        try (client) {
            var reader = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            List<String> head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
            if (head.stream().noneMatch(line -> line.endsWith(expected))) {
                if (head.stream().anyMatch(line -> line.contains("Basic "))) {
                    wrongPasswords.incrementAndGet();
                }
                respond(
                        client,
                        "407 Who\r\nProxy-Authenticate: Basic realm=\"test\"\r\nConnection: close");
                return 0;
            }
            tunnels.add(head.get(0));
            try (var store = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
                respond(client, "200 OK");
                var unused =
                        threads.submit(
                                () -> store.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(store.getOutputStream());
            }
        }
    }

    private static void respond(Socket client, String head) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
