package io.metastore.cli.etcdctl;

import io.metastore.cli.command.Command;
import io.metastore.cli.flags.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Scripts with which a shell completes commands and flags. */
final class Completion {
    private final String program;
    private final List<String> others;

    /**
     * @param others commands whose flags are not known here
     */
    Completion(String program, List<String> others) {
        this.program = program;
        this.others = others;
    }

    String bash(List<Command> commands) {
        return """
        # Load with: source <(%1$s completion bash)
        _%1$s() {
            local words
            case "${COMP_WORDS[1]} ${COMP_WORDS[2]}" in
        %2$s        *) words="%3$s" ;;
            esac
            if [ "$COMP_CWORD" -gt 1 ] || [[ "$2" == -* ]]; then words="$words %4$s"; fi
            COMPREPLY=($(compgen -W "$words" -- "$2"))
        }
        complete -o default -F _%1$s %1$s
        """
                .formatted(program, cases(commands), all(commands), flags(Command.globalFlags()));
    }

    private String all(List<Command> commands) {
        return String.join(" ", names(commands), String.join(" ", others)).strip();
    }

    /** Zsh can run completions for bash. */
    String zsh(List<Command> commands) {
        return "autoload -U +X bashcompinit && bashcompinit\n"
                + bash(commands).replace(" completion bash)", " completion zsh)");
    }

    String powershell(List<Command> commands) {
        return """
        # Load with: %1$s completion powershell | Out-String | Invoke-Expression
        Register-ArgumentCompleter -Native -CommandName %1$s -ScriptBlock {
            param($word, $line, $position)
            $given = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
            $words = switch -Wildcard ("$($given[0]) $($given[1])") {
        %2$s        default { '%3$s' }
            }
            if ($given.Count -gt 1 -or $word -like '-*') { $words += ' %4$s' }
            $words -split ' ' | Where-Object { $_ -and $_ -like "$word*" }
        }
        """
                .formatted(
                        program,
                        cases(commands)
                                .replaceAll(
                                        "\"(.*)\"\\*\\) words=\"(.*)\" ;;",
                                        "'$1*' { '$2'; break }"),
                        all(commands),
                        flags(Command.globalFlags()));
    }

    String fish(List<Command> commands) {
        List<String> lines = new ArrayList<>();
        others.forEach(name -> lines.add(line("__fish_use_subcommand", "-a " + name, "")));
        for (Command command : commands) {
            String name = command.name();
            lines.add(line("__fish_use_subcommand", "-a " + name, command.usage().summary()));
            String seen = "__fish_seen_subcommand_from " + name;
            for (Command below : command.subcommands()) {
                lines.add(line(seen, "-a " + below.name(), below.usage().summary()));
            }
            command.flags()
                    .forEach(flag -> lines.add(line(seen, "-l " + flag.name(), flag.help())));
        }
        Command.globalFlags()
                .forEach(flag -> lines.add(line("true", "-l " + flag.name(), flag.help())));
        return String.join("", lines);
    }

    private String line(String condition, String what, String description) {
        return "complete -c %s -n '%s' %s -d '%s'%n"
                .formatted(program, condition, what, description.replace("'", "\\'"));
    }

    private static String cases(List<Command> commands) {
        var text = new StringBuilder();
        for (Command command : commands) {
            for (Command below : command.subcommands()) {
                text.append(one(command.name() + " " + below.name(), flags(below.flags())));
            }
            String words =
                    command.isGroup() ? names(command.subcommands()) : flags(command.flags());
            text.append(one(command.name() + " ", words));
        }
        return text.toString();
    }

    private static String one(String pattern, String words) {
        return "        \"%s\"*) words=\"%s\" ;;%n".formatted(pattern, words);
    }

    private static String names(List<Command> commands) {
        return commands.stream().map(Command::name).collect(Collectors.joining(" "));
    }

    private static String flags(List<Flag> flags) {
        return flags.stream().map(flag -> "--" + flag.name()).collect(Collectors.joining(" "));
    }
}
