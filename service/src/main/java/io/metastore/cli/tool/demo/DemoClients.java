package io.metastore.cli.tool.demo;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clients of a demo: two small control planes, and a job that writes far too often. */
final class DemoClients {
    private static final int PODS = 24;
    private static final String TENANT =
            """
            {"name":"%s","overcommit":true,"limits":{"quotaBytes":67108864,"retentionSeconds":600}}""";
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","labels":{"app":"%s"}},\
            "spec":{"nodeName":"node-%d"},"status":{"phase":"%s"}}""";

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build();
    private final Random random = new Random();

    /** Adds the tenants, and a folder of settings that is then deleted. Returns that revision. */
    String prepare(int port) throws IOException, InterruptedException {
        for (String tenant : List.of("shop", "billing", "ci")) {
            send(port, "default", "POST /api/v1/tenants", TENANT.formatted(tenant));
        }
        for (String setting : List.of("color blue", "mode live", "size 40")) {
            String[] words = setting.split(" ", -1);
            send(port, "default", "PUT /kv//config/" + words[0], words[1]);
        }
        var deleted = send(port, "default", "DELETE /api/v1/keys?prefix=/config/&expected=3", "");
        for (int number = 0; number < PODS; number++) {
            putPod(port, number);
        }
        return deleted.replaceFirst("(?s).*?\"revision\":\"?(\\d+).*", "$1");
    }

    /** Goes on until it is interrupted, and takes the next member when one fails. */
    void run(int... ports) {
        for (int member = 0; ; LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(40))) {
            try {
                step(ports[member]);
            } catch (IOException stoppedByTheUser) {
                member = (member + 1) % ports.length;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void step(int port) throws IOException, InterruptedException {
        send(
                port,
                "ci",
                "PUT /kv//jobs/nightly/status",
                "waiting for a runner at " + Instant.now());
        int choice = random.nextInt(10);
        if (choice == 0) {
            putPod(port, random.nextInt(PODS));
        } else if (choice == 1) {
            String node = "PUT /kv//registry/leases/kube-node-lease/node-%d?ttl=40";
            send(
                    port,
                    random.nextBoolean() ? "shop" : "billing",
                    node.formatted(random.nextInt(3)),
                    Instant.now().toString());
        }
    }

    private void putPod(int port, int number) throws IOException, InterruptedException {
        String app = List.of("web", "api", "worker").get(number % 3);
        String name = app + "-" + number;
        String phase = random.nextInt(8) == 0 ? "Pending" : "Running";
        String pod = POD.formatted(name, app, random.nextInt(3), phase);
        send(
                port,
                number % 2 == 0 ? "shop" : "billing",
                "PUT /kv//registry/pods/default/" + name,
                pod);
    }

    /**
     * @param request a method, a space and a path
     */
    @CanIgnoreReturnValue
    String send(int port, String tenant, String request, String body)
            throws IOException, InterruptedException {
        String[] words = request.split(" ", -1);
        var call =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
                        .method(words[0], HttpRequest.BodyPublishers.ofString(body))
                        .headers("Metastore-Tenant", tenant, "Content-Type", "application/json")
                        .timeout(Duration.ofSeconds(30));
        var response = http.send(call.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException(request + ": " + response.body());
        }
        return response.body();
    }
}
