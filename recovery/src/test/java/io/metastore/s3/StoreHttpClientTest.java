package io.metastore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

@Tag("slow")
final class StoreHttpClientTest {
    @Test
    void a_request_reaches_the_second_address_with_the_name_that_was_signed(@TempDir Path directory)
            throws Exception {
        Path hosts =
                Files.writeString(
                        directory.resolve("hosts"), "127.0.0.2 two.test\n127.0.0.1 two.test\n");
        var command =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName());
        command.environment().clear();
        command.environment().put("AWS_EC2_METADATA_DISABLED", "true");

        Process program = command.redirectErrorStream(true).start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isZero();
        assertThat(output).contains("two.test:");
    }

    /** A process of its own, because Java chooses its hosts file once. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext(
                    "/",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(
                                        exchange.getRequestHeaders()
                                                .getFirst("Host")
                                                .getBytes(StandardCharsets.UTF_8));
                        exchange.close();
                    });
            server.start();
            URI url = URI.create("http://two.test:" + server.getAddress().getPort() + "/bucket");
            var get = SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri(url).build();
            try (var client = new StoreHttpClient.Service().createHttpClientBuilder().build()) {
                client.prepareRequest(HttpExecuteRequest.builder().request(get).build())
                        .call()
                        .responseBody()
                        .orElseThrow()
                        .transferTo(System.out);
            } finally {
                server.stop(0);
            }
        }
    }
}
