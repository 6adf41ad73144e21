package io.metastore.tests.http;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the REST interface needs of the platform around it, and of a cluster. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("tenant-long")
final class RestIT {
    private static final int PATIENCE_MILLIS = 60_000;

    private final Cluster cluster;

    RestIT(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void no_part_of_the_server_resolves_a_key() throws IOException {
        for (String key : new String[] {"rest/../a//b", "../metrics", "../v3/kv/put", "/"}) {
            try (Socket socket =
                    request(cluster.member(0), "PUT /kv/" + key, "Content-Length: 0")) {
                assertThat(lines(socket).readLine()).as(key).startsWith("HTTP/1.1 20");
            }
            assertThat(cluster.client().kv().range(get(key)).getKvsCount()).as(key).isEqualTo(1);
        }
    }

    @Test
    void events_go_on_at_another_member() throws IOException {
        long start = cluster.client().kv().put(put("rest/events", "0")).getHeader().getRevision();
        cluster.client().kv().put(put("rest/events", "1"));
        String last = readValue(cluster.member(0), Long.toString(start), "1");
        cluster.client().kv().put(put("rest/events", "2"));
        readValue(cluster.member(1), last, "2");
    }

    /** Reads the next change, which must have the value, and returns its id. */
    private static String readValue(Member member, String last, String value) throws IOException {
        String watch = "GET /api/v1/watch?key=rest/events";
        try (Socket socket = request(member, watch, "Last-Event-ID: " + last)) {
            BufferedReader lines = lines(socket);
            String id = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("data: ") && line.contains("\"events\"")) {
                    assertThat(line).contains("\"value\":\"" + value + "\"");
                    return id;
                }
            }
            throw new AssertionError("the stream ended after " + id);
        }
    }

    /** Sends a request exactly as it is written. */
    private static Socket request(Member member, String request, String header) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
        String text =
                "%s HTTP/1.1\r\nHost: %s\r\n%s\r\n\r\n".formatted(request, member.host(), header);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        InputStream answer = socket.getInputStream();
        return new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
    }
}
