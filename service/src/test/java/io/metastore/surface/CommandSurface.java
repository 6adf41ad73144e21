package io.metastore.surface;

import io.metastore.cli.command.Command;
import io.metastore.cli.etcdctl.Etcdctl;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.EnvironmentDefaults;
import io.metastore.cli.tool.ToolContext;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands and their flags under both names of the program. */
final class CommandSurface {
    private static final Set<Class<?>> INTEGERS =
            Set.of(int.class, long.class, Integer.class, Long.class);

    private final Internals main = Internals.of("cli.Main");
    private final Surface surface;

    CommandSurface(Surface surface) {
        this.surface = surface;
    }

    void addAll() {
        addEtcdctl("etcdctl", words -> true);
        addEtcdctl("metastore", this::goesToEtcdctl);
        addTools();
    }

    private boolean goesToEtcdctl(List<String> words) {
        // This code also reads releases that decide in Main.
        Internals dispatch = main.hasMethod("isOfEtcdctl") ? main : Internals.of("cli.Dispatch");
        return (Boolean) dispatch.callStatic("isOfEtcdctl", words);
    }

    private void addEtcdctl(String program, Predicate<List<String>> reached) {
        var etcdctl = new Etcdctl(program, Terminal.ofProcess(Map.of()));
        for (Object command :
                (List<?>) Internals.of("cli.etcdctl.Etcdctl").call(etcdctl, "commands")) {
            add(program, List.of(), (Command) command, reached);
        }
        Object prefix = Internals.of("cli.flags.Arguments").constant("VARIABLE_PREFIX");
        for (Flag flag : Command.globalFlags()) {
            String variable = prefix + flag.name().toUpperCase(Locale.ROOT).replace('-', '_');
            surface.offers(add(program + " (global)", flag), "variable " + variable);
        }
    }

    private void add(
            String program, List<String> above, Command command, Predicate<List<String>> reached) {
        List<String> words = new ArrayList<>(above);
        words.add(command.name());
        command.subcommands().forEach(below -> add(program, words, below, reached));
        if (!command.isGroup() && reached.test(words)) {
            String path = program + " " + String.join(" ", words);
            surface.offers(path, "the global flags");
            command.flags().forEach(flag -> add(path, flag));
        }
    }

    private String add(String path, Flag flag) {
        String subject = path + " --" + flag.name();
        surface.offers(
                subject,
                "type " + flag.kind().name().toLowerCase(Locale.ROOT),
                "default " + flag.defaultValue());
        if (flag.letter() != ' ') {
            surface.offers(subject, "name -" + flag.letter());
        }
        return subject;
    }

    private void addTools() {
        var silent = new PrintWriter(Writer.nullWriter());
        var console = new Console(silent, silent);
        Internals commands = Internals.of("cli.CommandTree");
        // Nothing is run, so nothing needs to start a member.
        Object tree = commands.create(console, null, ToolContext.of(console), Map.of());
        for (Object known : (List<?>) commands.constant("NAMES")) {
            String name = known.toString();
            if (name.equals("server")) {
                surface.offers("metastore server");
            } else {
                add(List.of(name), (CommandLine) commands.call(tree, "create", name));
            }
        }
    }

    private void add(List<String> words, CommandLine command) {
        command.getSubcommands()
                .forEach(
                        (name, below) -> {
                            List<String> longer = new ArrayList<>(words);
                            longer.add(name);
                            add(longer, below);
                        });
        if (goesToEtcdctl(words)) {
            return;
        }
        String path = "metastore " + String.join(" ", words);
        CommandSpec spec = command.getCommandSpec();
        surface.offers(path);
        spec.options().forEach(option -> add(path, option));
        for (PositionalParamSpec argument : spec.positionalParameters()) {
            String name = "argument " + argument.index();
            surface.offers(path + " " + name, "type " + type(argument.auxiliaryTypes()[0]));
            if (argument.required()) {
                surface.needs(path, name);
            }
        }
    }

    private void add(String path, OptionSpec option) {
        if (option.required()) {
            surface.needs(path, option.longestName());
        }
        // Each long name is a subject, so that a flag can get a further one.
        for (String name : option.names()) {
            if (name.startsWith("--") || name.equals(option.longestName())) {
                addFacts(path + " " + name, option);
            }
        }
    }

    private void addFacts(String flag, OptionSpec option) {
        Class<?> type = option.auxiliaryTypes()[0];
        surface.offers(flag, "type " + type(type));
        String absent = String.valueOf(option.defaultValueString(false));
        if (!absent.equals("null")) {
            surface.offers(flag, "default " + absent);
        }
        for (String name : option.names()) {
            if (!name.startsWith("--")) {
                surface.offers(flag, "name " + name);
            }
        }
        if (option.isMultiValue()) {
            surface.offers(flag, "several values");
        }
        if (!option.splitRegex().isEmpty()) {
            surface.offers(flag, "separator " + option.splitRegex());
        }
        if (option.arity().min() > 0) {
            surface.needs(flag, "a value");
        }
        if (type.isEnum()) {
            for (Object value : type.getEnumConstants()) {
                surface.offers(flag, "value " + value.toString().toLowerCase(Locale.ROOT));
            }
        }
        if (option.command().defaultValueProvider() instanceof EnvironmentDefaults) {
            Internals defaults = Internals.of("cli.tool.EnvironmentDefaults");
            ((List<?>) defaults.callStatic("variables", option.longestName()))
                    .forEach(variable -> surface.offers(flag, "variable " + variable));
        }
    }

    private static String type(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return "bool";
        }
        if (type == double.class || type == Double.class) {
            return "number";
        }
        if (INTEGERS.contains(type)) {
            return "integer";
        }
        if (type == String.class) {
            return "text";
        }
        return type.isEnum() ? "choice" : type.getSimpleName().toLowerCase(Locale.ROOT);
    }
}
