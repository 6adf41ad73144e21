package io.metastore.surface;

import io.metastore.cli.command.Command;
import io.metastore.cli.etcdctl.Etcdctl;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** The commands and their flags under both names of the program. */
final class CommandSurface {
    /** A text takes whatever the flags and arguments of these types take. */
    private static final String[] TEXT = {
        "type text", "type path", "type uri", "type endpoint", "type memberid"
    };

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
        return (Boolean) Internals.of("cli.Dispatch").callStatic("isOfEtcdctl", words);
    }

    private void addEtcdctl(String program, Predicate<List<String>> reached) {
        var etcdctl = new Etcdctl(program, Terminal.ofProcess(Map.of()));
        for (Object command :
                (List<?>) Internals.of("cli.etcdctl.Etcdctl").call(etcdctl, "commands")) {
            add(program, List.of(), (Command) command, reached);
        }
        Command.globalFlags().forEach(flag -> add(program + " (global)", flag));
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
        surface.offers(subject, "default " + flag.defaultValue());
        switch (flag.kind()) {
            case TEXT ->
                    surface.offers(
                            subject,
                            flag.choices().isEmpty()
                                    ? TEXT
                                    : new String[] {"type text", "type choice"});
            case LIST ->
                    surface.offers(subject, TEXT)
                            .offers(
                                    subject,
                                    "several values",
                                    "separator ,",
                                    "default [" + flag.defaultValue() + "]");
            default ->
                    surface.offers(subject, "type " + flag.kind().name().toLowerCase(Locale.ROOT));
        }
        flag.choices().forEach(choice -> surface.offers(subject, "value " + choice));
        flag.variables().forEach(variable -> surface.offers(subject, "variable " + variable));
        if (flag.letter() != ' ') {
            surface.offers(subject, "name -" + flag.letter());
        }
        return subject;
    }

    private void addTools() {
        surface.offers("metastore server");
        Internals table = Internals.of("cli.ToolTable");
        for (Object tool : (Object[]) table.callStatic("values")) {
            addTool(List.of(), (Command) table.call(tool, "command"));
        }
    }

    private void addTool(List<String> above, Command command) {
        List<String> words = new ArrayList<>(above);
        words.add(command.name());
        command.subcommands().forEach(below -> addTool(words, below));
        if (goesToEtcdctl(words)) {
            return;
        }
        String path = "metastore " + String.join(" ", words);
        surface.offers(path);
        add(path, Command.HELP);
        for (Flag flag : command.flags()) {
            String subject = add(path, flag);
            if (flag.kind() != Flag.Kind.BOOL) {
                surface.needs(subject, "a value");
            }
            if (flag.required()) {
                surface.needs(path, "--" + flag.name());
            }
        }
        List<String> arguments = command.usage().words();
        for (int i = 0; i < arguments.size(); i++) {
            surface.offers(path + " argument " + i, TEXT);
            if (arguments.get(i).startsWith("<")) {
                surface.needs(path, "argument " + i);
            }
        }
    }
}
