package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.RangeResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users and endpoints mean to etcdctl 3.7.3, and its exit codes if it cannot use them. */
class ConnectionErrorsTest {
    private final CannedServer server = new CannedServer();
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());

    @BeforeEach
    void answer() {
        server.reply("KV/Range", RangeResponse.getDefaultInstance());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The member decides whether it serves requests without a user. */
    @ParameterizedTest
    @ValueSource(strings = {"root", "root:", ":secret"})
    void only_a_user_with_a_password_signs_in(String user) {
        assertThat(etcdctl.run("get", "key", "--user=" + user)).isZero();
        assertThat(etcdctl.run("get", "key", "--user=root:secret")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {":PORT", "127.0.0.1:PORT,", " http://127.0.0.1:PORT/path"})
    void endpoints_can_be_short_or_long(String pattern) {
        String port = server.endpoint().replaceAll(".*:", "");

        int code = etcdctl.run("get", "key", "--endpoints=" + pattern.replace("PORT", port));

        assertThat(etcdctl.err()).isEmpty();
        assertThat(code).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 2, etcdclient: no available endpoints",
        "member, 1, it needs a host and a port",
        "ftp://127.0.0.1:2379, 1, the scheme must be http or https",
        "127.0.0.1:99999, 1, a port from 1 to 65535",
    })
    void unusable_endpoints_have_the_exit_codes_of_etcdctl(String given, int code, String message) {
        assertThat(etcdctl.run("get", "key", "--endpoints=" + given)).isEqualTo(code);
        assertThat(etcdctl.err()).startsWith("Error: ").contains(message);
    }

    @Test
    @Tag("real-time")
    void an_unknown_host_is_named_without_a_stack_trace() {
        etcdctl.run("get", "key", "--endpoints=host.invalid:2379", "--command-timeout=100ms");

        assertThat(etcdctl.err())
                .contains("cannot reach http://host.invalid:2379", "context deadline exceeded")
                .doesNotContain("\tat ");
    }
}
