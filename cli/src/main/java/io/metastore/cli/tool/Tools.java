package io.metastore.cli.tool;

import io.metastore.cli.flags.GoBoolean;
import io.metastore.text.GoDuration;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** What all tools have in common. */
public final class Tools {
    private static final int HELP_WIDTH = 100;

    private Tools() {}

    /**
     * Adds the common features of all tools to a command and its subcommands: help, environment
     * variables and types of options.
     *
     * @param environment environment variables for default values of flags
     */
    public static void prepare(CommandLine command, Map<String, String> environment) {
        command.addMixin("help", new HelpOption());
        command.setUsageHelpWidth(HELP_WIDTH);
        command.setDefaultValueProvider(new EnvironmentDefaults(environment));
        command.registerConverter(Duration.class, explained(GoDuration::parse));
        command.registerConverter(boolean.class, explained(Tools::bool));
        command.registerConverter(Endpoint.class, explained(Endpoint::parse));
        command.registerConverter(MemberId.class, explained(MemberId::parse));
        command.getSubcommands().values().forEach(below -> prepare(below, environment));
    }

    private static boolean bool(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (!lower.isEmpty() && !GoBoolean.isValid(lower)) {
            throw new IllegalArgumentException("expected true or false");
        }
        return GoBoolean.parse(lower);
    }

    private static <T> ITypeConverter<T> explained(ITypeConverter<T> converter) {
        return text -> {
            try {
                return converter.convert(text);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException("\"" + text + "\": " + wrong.getMessage());
            }
        };
    }
}
