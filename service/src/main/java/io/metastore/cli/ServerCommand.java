package io.metastore.cli;

import io.metastore.api.MemberExitCodes;
import io.metastore.app.sources.SettingsResolver;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Terminal;
import io.metastore.log.LogOutputs;
import io.metastore.log.LogSettings;
import io.metastore.settings.SettingException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/** Runs a member of a cluster. */
final class ServerCommand {
    static final String NAME = "server";

    private static final Set<String> VERSION = Set.of("--version", "-version", "--version=true");
    private static final Set<String> HELP = Set.of("--help", "-help", "-h");

    private static final Logger LOG = Logger.getLogger(ServerCommand.class);
    private static final Pattern JSON = Pattern.compile("-log-format[= ]json|-logger[= ]zap");

    private final Terminal terminal;
    private final NodeRunner runner;

    ServerCommand(Terminal terminal, NodeRunner runner) {
        this.terminal = terminal;
        this.runner = runner;
    }

    /**
     * Runs it until it is stopped. The flags follow Go's rules.
     *
     * @return the exit code
     * @throws SettingException if a setting is invalid
     */
    int run(List<String> arguments) throws IOException {
        if (arguments.stream().anyMatch(HELP::contains)) {
            terminal.print(ServerHelp.text());
            return ExitCode.OK;
        }
        if (arguments.stream().anyMatch(VERSION::contains)) {
            terminal.print(Version.text());
            return ExitCode.OK;
        }
        Map<String, String> properties = new LinkedHashMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            properties.put(name, System.getProperty(name));
        }
        try {
            return runner.run(SettingsResolver.resolve(arguments, System.getenv(), properties));
        } catch (SettingException e) {
            if (!isJsonWanted(arguments)) {
                throw e;
            }
            LogOutputs.install(LogSettings.ofPrograms());
            LOG.fatal(e.getMessage());
            return MemberExitCodes.INVALID_SETTINGS;
        }
    }

    /** Whether the log should be JSON. Only a guess, because the settings are invalid. */
    private static boolean isJsonWanted(List<String> arguments) {
        return JSON.matcher(String.join(" ", arguments)).find()
                || "json".equals(System.getenv("ETCD_LOG_FORMAT"))
                || "json".equals(System.getenv("METASTORE_LOG_FORMAT"));
    }
}
