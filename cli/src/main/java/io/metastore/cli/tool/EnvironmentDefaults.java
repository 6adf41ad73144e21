package io.metastore.cli.tool;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Reads default values of options from environment variables: from those of etcdctl, such as {@code
 * ETCDCTL_DIAL_TIMEOUT} for {@code --dial-timeout}, and from those of the AWS CLI for S3. Options
 * on the command line take precedence.
 */
public final class EnvironmentDefaults implements IDefaultValueProvider {
    private static final String PREFIX = "ETCDCTL_";
    private static final String PASSWORD = "METASTORE_FROM_PASSWORD";
    private static final String PASSWORD_FILE = PASSWORD + "_FILE";

    private static final Set<String> OF_ETCDCTL =
            Set.of(
                    "--endpoints",
                    "--dial-timeout",
                    "--command-timeout",
                    "--keepalive-time",
                    "--keepalive-timeout",
                    "--user",
                    "--password",
                    "--cacert",
                    "--cert",
                    "--key",
                    "--insecure-skip-tls-verify",
                    "--insecure-transport",
                    "--write-out");

    private static final Map<String, List<String>> OTHERS =
            Map.of(
                    "--from-user",
                    List.of("METASTORE_FROM_USER"),
                    "--from-password",
                    List.of(PASSWORD),
                    "--from-password-file",
                    List.of(PASSWORD_FILE),
                    "--s3-endpoint",
                    List.of("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"),
                    "--s3-region",
                    List.of("AWS_REGION", "AWS_DEFAULT_REGION"));

    private final Map<String, String> environment;

    public EnvironmentDefaults(Map<String, String> environment) {
        this.environment = new HashMap<>(environment);
        // The operator sets both, because older programs know only the password.
        if (!environment.getOrDefault(PASSWORD_FILE, "").isEmpty()) {
            this.environment.remove(PASSWORD);
        }
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? variables(option.longestName()).stream()
                        .map(variable -> environment.getOrDefault(variable, ""))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .orElse(null)
                : null;
    }

    /** The variables for each option. The first one that is set wins. */
    private static List<String> variables(String option) {
        return OF_ETCDCTL.contains(option)
                ? List.of(PREFIX + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT))
                : OTHERS.getOrDefault(option, List.of());
    }
}
