package io.metastore.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which connections use TLS. The expectations for its name are what etcdctl 3.7.3 did. */
class TlsChoiceTest {
    private static Arguments parse(String flags) {
        return Arguments.parse(List.of(flags.split(" ", -1)), Command.globalFlags());
    }

    private static List<Boolean> tls(Arguments arguments) {
        return Client.options(arguments).endpoints().stream().map(Endpoint::usesTls).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "--hex, false",
        "--cacert=ca.crt, true",
        "--cert=a.crt --key=a.key, true",
        "--insecure-skip-tls-verify, true",
        "--insecure-skip-tls-verify=1, true",
        "--insecure-skip-tls-verify=false, false",
        "--insecure-skip-tls-verify --insecure-transport=true, true",
        "--insecure-transport=false, true",
        "--insecure-transport=0, true",
        "--insecure-transport=1, false",
    })
    void flags_decide_unless_the_scheme_does(String flags, boolean asked) {
        Arguments all = parse(flags + " --endpoints=a:1,http://a:1,https://a:1,unix://s,unixs://s");

        assertThat(tls(all)).containsExactly(asked, false, true, false, true);
        assertThat(tls(EtcdctlTls.of(all))).containsExactly(asked, false, true, asked, true);
    }

    @Test
    void for_etcdctl_the_scheme_of_the_first_endpoint_applies_to_those_without_one() {
        assertThat(tls(EtcdctlTls.of(parse("--endpoints=https://a:1,b:1"))))
                .containsExactly(true, true);
        assertThat(tls(EtcdctlTls.of(parse("--endpoints=http://a:1,b:1 --cacert=ca.crt"))))
                .containsExactly(false, false);
    }

    /** Mostly a variable that is not set. */
    @ParameterizedTest
    @ValueSource(strings = {"cacert", "cert", "key"})
    void for_etcdctl_an_empty_file_name_does_not_turn_tls_off(String flag) {
        assertThatThrownBy(() -> EtcdctlTls.of(parse("--" + flag + "=")))
                .hasMessage("empty string is passed to --%s option", flag);
    }
}
