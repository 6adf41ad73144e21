package io.metastore.cli.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.OptionSpec;

/** Variables that stand for options. */
final class EnvironmentDefaultsTest {
    @ParameterizedTest
    @CsvSource({"'', secret,", "/file, , /file"})
    void the_file_with_the_password_of_a_source_replaces_the_password(
            String variable, String password, String file) {
        var defaults =
                new EnvironmentDefaults(
                        Map.of(
                                "METASTORE_FROM_PASSWORD",
                                "secret",
                                "METASTORE_FROM_PASSWORD_FILE",
                                variable));

        assertThat(defaults.defaultValue(OptionSpec.builder("--from-password").build()))
                .isEqualTo(password);
        assertThat(defaults.defaultValue(OptionSpec.builder("--from-password-file").build()))
                .isEqualTo(file);
    }
}
