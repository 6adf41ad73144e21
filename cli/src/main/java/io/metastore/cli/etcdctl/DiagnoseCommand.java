package io.metastore.cli.etcdctl;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import io.metastore.disk.PrivateFiles;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Collects in one file what helps to find the cause of a problem. */
final class DiagnoseCommand {
    private static final String LOG = "log";
    private static final String PROFILE = "profile";

    private DiagnoseCommand() {}

    /**
     * @param program the name that the user has called
     */
    static Command command(String program) {
        String summary =
                "Writes the status, versions, health, hashes, alarms, metrics, settings, latest events and figures of all"
                        + " members to a ZIP file. It contains no keys, values or passwords.";
        return Command.of("diagnose", "[file]", summary, call -> run(call, program))
                .with(
                        Flag.text(LOG, "", "Also include the end of this log file."),
                        Flag.duration(
                                PROFILE,
                                "0s",
                                "Also include a thread dump of each member, and a Flight Recorder"
                                        + " recording of this length. Members need"
                                        + " --enable-pprof."))
                .examples(
                        "diagnose",
                        "diagnose problem.zip --log /var/log/metastore/m1.log",
                        "diagnose --profile 30s");
    }

    private static int run(Invocation call, String program) {
        List<String> words = call.words(count -> count <= 1, "diagnose takes at most one file");
        Path file = Path.of(words.isEmpty() ? "metastore-diagnose.zip" : words.get(0));
        String log = call.arguments().text(LOG);
        Duration profile = call.arguments().duration(PROFILE);
        if (!profile.isZero() && profile.toSeconds() < 1) {
            throw new CommandFailure(
                    ExitCodes.BAD_ARGUMENTS, "--profile must be at least 1s, for example 30s");
        }
        try (var report =
                new DiagnoseReport(
                        Channels.newOutputStream(PrivateFiles.create(file)), call, program)) {
            report.cluster();
            report.members();
            if (!profile.isZero()) {
                report.profiles(profile.toSeconds());
            }
            if (!log.isEmpty()) {
                report.log(Path.of(log));
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot write " + Reasons.of(file, e));
        }
        call.terminal().print(file + "\n");
        return ExitCodes.OK;
    }
}
