package io.metastore.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.console.ConsoleSettings.Mode;
import io.metastore.http.HttpFixture;
import io.vertx.ext.web.Router;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class ConsoleRoutesTest {
    private static final Pattern SCRIPT = Pattern.compile("src=\"([0-9a-f]{16}/app.js)\"");

    private HttpFixture http;

    @AfterEach
    void stop() {
        http.close();
    }

    /** Behind the console's routes, all other paths answer with 299. */
    private void serve(Mode mode) throws Exception {
        serve(new ConsoleSettings(mode, "PROD \"eu\" <1>", "red"));
    }

    private void serve(ConsoleSettings settings) throws Exception {
        http =
                new HttpFixture(
                        router -> {
                            if (settings.mode() == Mode.READ_ONLY) {
                                router.route().handler(new ReadOnlyPages());
                            }
                            ConsoleRoutes.mount(router, settings);
                            answerOthers(router);
                        });
    }

    private static void answerOthers(Router router) {
        router.route("/*").handler(routing -> routing.response().setStatusCode(299).end());
    }

    @Test
    void the_page_is_protected_and_names_its_cluster() throws Exception {
        serve(Mode.READ_ONLY);

        HttpResponse<String> page = http.get("/console/");

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
        assertThat(header(page, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(page, "Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(header(page, "Cross-Origin-Opener-Policy")).isEqualTo("same-origin");
        assertThat(header(page, "Content-Security-Policy"))
                .contains("default-src 'none'", "style-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        assertThat(page.body())
                .contains("data-mode=\"read_only\"", "data-color=\"red\"")
                .contains("data-label=\"PROD &quot;eu&quot; &lt;1>\"")
                .doesNotContain("{version}");
    }

    /** Without this, browsers ignore the import map and the page stays empty. */
    @Test
    void the_policy_permits_the_import_map() throws Exception {
        serve(Mode.ON);

        HttpResponse<String> page = http.get("/console/");

        Matcher map =
                Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL)
                        .matcher(page.body());
        assertThat(map.find()).isTrue();
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(map.group(1).getBytes(UTF_8));
        assertThat(header(page, "Content-Security-Policy"))
                .contains("'sha256-" + Base64.getEncoder().encodeToString(digest) + "'");
    }

    @Test
    void files_are_kept_for_a_year_below_their_version() throws Exception {
        serve(Mode.ON);
        String path = "/console/" + script();

        HttpResponse<String> file = http.get(path);
        HttpResponse<String> older = http.get(path.replaceFirst("[0-9a-f]{16}", "0".repeat(16)));
        HttpResponse<String> known =
                http.send(http.request(path).header("If-None-Match", header(file, "ETag")).build());

        assertThat(header(file, "Cache-Control")).contains("max-age=31536000", "immutable");
        assertThat(header(file, "Content-Type")).startsWith("text/javascript");
        assertThat(older.body()).isEqualTo(file.body());
        assertThat(header(older, "Cache-Control")).isEqualTo("no-cache");
        assertThat(known.statusCode()).isEqualTo(304);
        assertThat(known.body()).isEmpty();
    }

    @Test
    void browsers_that_take_gzip_get_it() throws Exception {
        serve(Mode.ON);
        String path = "/console/" + script();

        HttpResponse<byte[]> file =
                http.client()
                        .send(
                                http.request(path).header("Accept-Encoding", "gzip, br").build(),
                                BodyHandlers.ofByteArray());

        byte[] plain = new GZIPInputStream(new ByteArrayInputStream(file.body())).readAllBytes();
        assertThat(new String(plain, UTF_8)).isEqualTo(http.get(path).body());
    }

    @Test
    void one_request_brings_all_style_sheets() throws Exception {
        serve(Mode.ON);

        HttpResponse<String> sheet =
                http.get("/console/" + script().replace("app.js", "style.css"));

        assertThat(sheet.body())
                .contains("color-scheme", ".virtual-list")
                .doesNotContain("@import");
    }

    private String script() throws Exception {
        Matcher script = SCRIPT.matcher(http.get("/console/").body());
        assertThat(script.find()).isTrue();
        return script.group(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/0000000000000000/../../application.properties",
                "/console/0000000000000000/..%2f..%2fapplication.properties",
                "/console/0000000000000000//etc/passwd",
                "/console/0000000000000000/index.html",
                "/console/app.js",
                "/console/x"
            })
    void nothing_else_can_be_read(String path) throws Exception {
        serve(Mode.ON);

        assertThat(http.get(path).statusCode()).isNotEqualTo(200);
    }

    @Test
    void only_browsers_are_led_to_the_console() throws Exception {
        serve(Mode.ON);

        HttpResponse<String> browser =
                http.send(http.request("/").header("Accept", "text/html,*/*").build());
        HttpResponse<String> other = http.send(http.request("/").header("Accept", "*/*").build());

        assertThat(browser.statusCode()).isEqualTo(302);
        assertThat(header(browser, "Location")).isEqualTo("console/");
        assertThat(header(http.get("/console"), "Location")).isEqualTo("console/");
        assertThat(other.statusCode()).isEqualTo(299);
    }

    @Test
    void switched_off_it_does_not_exist() throws Exception {
        serve(Mode.OFF);

        assertThat(http.get("/console/").statusCode()).isEqualTo(299);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT,    /kv/a,              403",
        "DELETE, /api/v1/keys/a,     403",
        "POST,   /v3/kv/put,         403",
        "POST,   /api/v1/users,      403",
        "POST,   /api/v1/restore,    403",
        "GET,    /api/v1/restore,    299",
        "POST,   /api/v1/undo,       299",
        "DELETE, /api/v1/undo/0a,    299",
        "POST,   /api/v1/undo/0a/run, 403",
        "POST,   /api/v1/session,    299",
        "GET,    /kv/a,              299"
    })
    void a_read_only_console_cannot_write(String method, String path, int status) throws Exception {
        serve(Mode.READ_ONLY);
        var request = http.request(path).method(method, BodyPublishers.ofString("{}"));

        assertThat(http.send(request.build()).statusCode()).isEqualTo(299);
        assertThat(http.send(request.header("Metastore-Console", "1").build()).statusCode())
                .isEqualTo(status);
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
