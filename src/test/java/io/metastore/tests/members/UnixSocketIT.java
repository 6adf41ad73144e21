package io.metastore.tests.members;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that listens on a Unix socket serves all its clients with another transport. */
@Tag("operations")
@OnCluster(members = 1, products = Product.METASTORE, storages = Storage.MEMORY)
final class UnixSocketIT {
    private static final String VALUE = "v".repeat(1_000_000);

    private final Member member;

    UnixSocketIT(Launcher launcher) {
        member = launcher.prepare().member(0);
    }

    /** The launcher's directories may be too long for the path of a socket. */
    @Test
    void clients_of_both_kinds_are_served_and_leave_no_memory_behind(@TempDir Path directory)
            throws Exception {
        Path socket = directory.resolve("socket");
        String unix = "unix://" + socket;
        member.start("--listen-client-urls=" + member.clientUrl() + "," + unix);
        member.awaitReady();
        Path value = Files.writeString(directory.resolve("value"), VALUE);

        assertThat(run(value, "put", "k", "--endpoints=" + unix)).isEqualTo("OK");
        for (String endpoint : List.of(unix, member.clientUrl())) {
            assertThat(run(value, "get", "k", "--print-value-only", "--endpoints=" + endpoint))
                    .isEqualTo(VALUE);
        }
        abandonRequest(UnixDomainSocketAddress.of(socket));
        abandonRequest(new InetSocketAddress(member.host(), member.clientPort()));

        assertThat(member.log().sinceMark()).doesNotContain("Exception");
    }

    private void abandonRequest(SocketAddress address) throws Exception {
        try (OutputStream client = Channels.newOutputStream(SocketChannel.open(address))) {
            String head =
                    "POST /v3/kv/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9000\r\n\r\n";
            client.write((head + " ".repeat(8_000)).getBytes(UTF_8));
            awaitMessageMemory("the request counts", bytes -> bytes >= 8_000);
        }
        awaitMessageMemory("its memory is free", bytes -> bytes == 0);
    }

    private void awaitMessageMemory(String description, DoublePredicate wanted) {
        var http = new Http(member);
        Await.until(
                description,
                Duration.ofSeconds(20),
                () -> wanted.test(http.metric("metastore_message_memory_bytes")));
    }

    private static String run(Path input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("--command-timeout=60s", "--dial-timeout=60s"));
        return Tool.METASTORE.runFrom(input, command).strip();
    }
}
