package io.metastore.cli.etcdctl.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.cli.command.Command;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Flag;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MirrorCommandTest {
    @Test
    void credentials_and_trust_for_the_source_do_not_apply_to_the_destination() {
        List<Flag> flags = new ArrayList<>(MirrorCommand.command().flags());
        flags.addAll(Command.globalFlags());
        Arguments given =
                Arguments.parse(
                        List.of(
                                "--user=alice:secret",
                                "--cacert=source.crt",
                                "--insecure-skip-tls-verify",
                                "--dest-cacert=destination.crt"),
                        flags);

        Arguments destination = MirrorCommand.flagsOf(given, "https://10.1.0.1:2379");

        assertThat(destination.text("endpoints")).isEqualTo("https://10.1.0.1:2379");
        assertThat(destination.text("user")).isEmpty();
        assertThat(destination.text("cacert")).isEqualTo("destination.crt");
        assertThat(destination.isOn("insecure-skip-tls-verify")).isFalse();
    }
}
