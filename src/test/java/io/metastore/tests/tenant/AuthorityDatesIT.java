package io.metastore.tests.tenant;

import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.client.grpc.GrpcConnection;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.releases.Users;
import io.metastore.tls.KeyFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Authorities that have expired, or soon will, at a member, a tenant, an agent and the Java client.
 */
@OnCluster(members = 1, storages = Storage.MEMORY, products = Product.METASTORE)
@Tag("real-time")
final class AuthorityDatesIT {
    private static final Duration MAX = Duration.ofSeconds(60);
    private static final Duration EXPIRED = Duration.ofHours(-12);
    private static final Duration TWO_DAYS = Duration.ofHours(60);

    private final Launcher launcher;

    AuthorityDatesIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void an_expired_authority_is_refused_and_every_end_has_a_metric() throws Exception {
        try (var secure = new SecureMember(launcher)) {
            var former = new Authority("former");
            Files.writeString(
                    secure.trusted(), secure.authority().text() + former.textEndingIn(EXPIRED));
            var tenant = Tenants.request("alpha");
            tenant.getSettingsBuilder()
                    .getAuthoritiesBuilder()
                    .addValues(new Authority("alpha").textEndingIn(TWO_DAYS));
            Client root = secure.member().client();
            Users.enable(root);
            new Tenants(root.signedIn(Users.token(root, Users.ROOT))).add(tenant);

            String url = secure.member().clientUrl();
            awaitDays(url, "clients-ca", -1);
            awaitDays(url, "peers-ca", -1);
            awaitDays(url, "tenants-ca", 2);
            Visitor stranger = secure.visit(SecureMember.DEFAULT, former.client("app"), Map.of());
            assertThatThrownBy(() -> stranger.client().kv().put(put("k", "v")))
                    .hasMessageContaining("UNAVAILABLE");
            checkClients(secure);
            assertThat(secure.member().log().sinceMark())
                    .contains("former authority expired on", "alpha authority expires on");
        }
    }

    private void checkClients(SecureMember secure) throws Exception {
        Path directory = launcher.newDirectory();
        KeyFiles own = Authority.write(secure.authority().client("root"), directory);
        Path trusted =
                Files.writeString(
                        directory.resolve("ca.crt"), secure.authority().textEndingIn(EXPIRED));
        var options =
                ConnectionOptions.of(secure.url())
                        .withTrusted(trusted, own.certificate(), own.key());
        try (var client = new GrpcConnection(options)) {
            assertThatThrownBy(() -> client.grant(MAX).toCompletableFuture().join())
                    .hasStackTraceContaining("is valid only from");
        }

        Files.writeString(trusted, secure.authority().textEndingIn(TWO_DAYS));
        String status = launcher.freeUrl();
        List<String> words =
                List.of(
                        "backup",
                        "run",
                        "--allow-unencrypted",
                        directory.resolve("backup").toString(),
                        "--endpoints=" + secure.url(),
                        "--cacert=" + trusted,
                        "--cert=" + own.certificate(),
                        "--key=" + own.key(),
                        "--work-dir=" + directory.resolve("work"),
                        "--listen-metrics-url=" + status);
        Process agent = Tool.METASTORE.start(launcher.logs().resolve("agent.log"), words);
        try {
            awaitDays(status, "source-ca", 2);
            awaitDays(status, "source", 364);
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    private static void awaitDays(String url, String use, int days) {
        String series = "metastore_certificate_days_left{use=\"%s\"} %d".formatted(use, days);
        Await.until(series, MAX, () -> metrics(url).contains(series));
    }

    private static String metrics(String url) {
        try (InputStream page = URI.create(url + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException notListening) {
            return "";
        }
    }
}
