package io.metastore.cli;

import io.metastore.cli.ToolTable.Start;
import io.metastore.cli.etcdctl.Etcdctl;
import io.metastore.cli.etcdctl.LeadingFlags;
import io.metastore.cli.tool.BackupFlags;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides what the arguments run: a member, a command of etcdctl, or another tool. */
public final class Dispatch {
    private static final Set<String> VERSION = Set.of("--version", "-version", "-V");
    private static final Set<String> HELP = Set.of("--help", "-help", "-h");

    private static final Set<String> CHECKS_OF_CLUSTERS =
            Set.of("perf", "datascale", "consistency");

    /** Flags of commands that replay a continuous backup. */
    private static final Set<String> REPLAYING = Set.of("--backup", "--to-time", "--to-revision");

    /** Commands of etcdctl that also read a continuous backup if only a variable names it. */
    private static final Set<String> CONSULTING = Set.of("undo", "history", "diagnose");

    private Dispatch() {}

    /**
     * Variables for the launcher, which must choose the options and the class path of the JVM
     * before this class can run. Each is a list of words with spaces around them.
     */
    public static String launcherWords() {
        return variable("switches", LeadingFlags.spellings(false))
                + variable("valued", LeadingFlags.spellings(true))
                + variable("questions", Stream.concat(HELP.stream(), VERSION.stream()).toList())
                + variable("whole", ToolTable.names(tool -> tool.start != Start.SHORT))
                + variable("replaying", REPLAYING)
                + variable("consulting", CONSULTING)
                + variable("hashing", ToolTable.names(tool -> tool.start == Start.HASHING))
                + variable("copying", ToolTable.names(tool -> tool.start == Start.COPYING))
                + variable("measuring", ToolTable.names(tool -> tool.start == Start.MEASURING))
                + variable("agents", agents());
    }

    /** Each is a group and one of its commands, with a colon between them. */
    private static List<String> agents() {
        return Stream.of(ToolTable.values())
                .filter(tool -> !tool.agent.isEmpty())
                .map(tool -> tool.word() + ":" + tool.agent)
                .toList();
    }

    private static String variable(String name, Collection<String> words) {
        return name + "=' " + String.join(" ", new TreeSet<>(words)) + " '\n";
    }

    static boolean isServer(List<String> command) {
        return command.isEmpty()
                || command.get(0).equals("server")
                || command.get(0).startsWith("-");
    }

    /** Whether the command is one of etcdctl's, with or without {@code help} before it. */
    static boolean isOfEtcdctl(List<String> arguments) {
        int name = !arguments.isEmpty() && arguments.get(0).equals("help") ? 1 : 0;
        if (arguments.size() <= name || isServer(arguments)) {
            return false;
        }
        // With anything else, it checks a data directory.
        boolean checksCluster =
                arguments.size() > name + 1 && CHECKS_OF_CLUSTERS.contains(arguments.get(name + 1));
        String command = arguments.get(name);
        if (command.equals("export")) {
            return !replays(arguments);
        }
        return command.equals("check")
                ? checksCluster
                : Etcdctl.hasCommand(command) && ToolTable.named(command) == null;
    }

    /** Whether a command of etcdctl reads a continuous backup. */
    static boolean readsBackup(List<String> arguments, Map<String, String> environment) {
        return replays(arguments)
                || (!environment.getOrDefault(BackupFlags.LOCATION_VARIABLE, "").isEmpty()
                        && LeadingFlags.moved(arguments).stream()
                                .limit(1)
                                .anyMatch(CONSULTING::contains));
    }

    private static boolean replays(List<String> arguments) {
        return arguments.stream()
                .takeWhile(word -> !word.equals("--"))
                .anyMatch(word -> REPLAYING.contains(word.split("=", -1)[0]));
    }

    /** The arguments with the name of the command first. */
    static List<String> normalised(List<String> arguments) {
        if (arguments.isEmpty()) {
            return List.of("--help");
        }
        String first = arguments.get(0);
        if (first.equals("help")) {
            List<String> command = new ArrayList<>(arguments.subList(1, arguments.size()));
            command.add("--help");
            return List.copyOf(command);
        }
        if (HELP.contains(first)) {
            return List.of("--help");
        }
        if (VERSION.contains(first)) {
            return List.of("version");
        }
        if (!first.startsWith("-")) {
            return arguments;
        }
        List<String> server = new ArrayList<>(List.of(ServerCommand.NAME));
        server.addAll(arguments);
        return List.copyOf(server);
    }
}
