package io.metastore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.cli.Main;
import io.metastore.cli.ToolRun;
import io.metastore.cli.etcdctl.CannedServer;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves a snapshot in a store with TLS. Only a process of its own can be given the variables. */
@Tag("real-time")
final class StoreProxyTest {
    @TempDir Path directory;

    private final CannedServer member = new CannedServer();
    private FakeAws store;
    private TunnelProxy proxy;

    @BeforeEach
    void start() throws Exception {
        Duration day = Duration.ofDays(1);
        var authority = CertificateAuthority.create("private", day, Clock.systemUTC());
        PemFiles.write(directory.resolve("ca.pem"), authority.identity().chain());
        store =
                FakeAws.withTls(
                        authority.issue(
                                new CertificateProfile("s3", List.of("127.0.0.1"), true, day)));
        proxy = new TunnelProxy("ann:p@ss", store.endpoint().getPort());
        byte[] snapshot = Files.readAllBytes(ToolRun.etcdSnapshot("3.7", directory));
        member.reply(
                "Maintenance/Snapshot",
                SnapshotResponse.newBuilder().setBlob(ByteString.copyFrom(snapshot)).build());
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
        proxy.close();
        store.close();
    }

    @Test
    void proxy_gets_its_password_and_the_store_does_not() throws Exception {
        save("p%40ss", "other.test", 0);

        assertThat(proxy.tunnels)
                .containsOnly("CONNECT " + store.endpoint().getAuthority() + " HTTP/1.1");
        assertThat(store.partDigests).hasSize(1);
        assertThat(store.headers).noneMatch(one -> one.containsKey("Proxy-Authorization"));
    }

    @Test
    void wrong_password_is_explained_and_not_shown() throws Exception {
        assertThat(save("hunter2", "", 1))
                .contains(proxy.address(), "HTTPS_PROXY", "407")
                .doesNotContain("hunter2");

        assertThat(proxy.wrongPasswords).hasValueBetween(1, 12);
        assertThat(store.headers).isEmpty();
    }

    @Test
    void store_in_no_proxy_is_reached_directly() throws Exception {
        save("p%40ss", ".svc,127.0.0.0/8", 0);

        assertThat(proxy.tunnels).isEmpty();
        assertThat(store.partDigests).hasSize(1);
    }

    /** Returns the output. */
    private String save(String password, String direct, int exitCode) throws Exception {
        Path log = directory.resolve("log");
        var command =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "snapshot",
                        "save",
                        "s3://backups/a.db",
                        "--force",
                        "--dial-timeout=60s",
                        "--command-timeout=60s",
                        "--endpoints=" + member.endpoint(),
                        "--s3-endpoint=" + store.endpoint());
        Map<String, String> variables = command.environment();
        variables.clear();
        variables.put("AWS_EC2_METADATA_DISABLED", "true");
        variables.put("AWS_ACCESS_KEY_ID", "id");
        variables.put("AWS_SECRET_ACCESS_KEY", "key");
        variables.put("AWS_CA_BUNDLE", directory.resolve("ca.pem").toString());
        variables.put("HTTPS_PROXY", "http://ann:" + password + "@" + proxy.address());
        variables.put("NO_PROXY", direct);
        Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as(output).isEqualTo(exitCode);
        return output;
    }
}
