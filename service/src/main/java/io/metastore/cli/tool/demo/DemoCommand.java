package io.metastore.cli.tool.demo;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.FreePorts;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.jdk.Threads;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a cluster to try things on, until the user ends it. */
public final class DemoCommand {
    private static final int MEMBERS = 3;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final String MEMBER =
            "server --name m%d --data-dir @/m%1$d --initial-cluster %s --listen-client-urls %s"
                    + " --advertise-client-urls %3$s --listen-peer-urls %s --initial-advertise-peer-urls %4$s";
    private static final String SUGGESTIONS =
            """
            The console: http://127.0.0.1:%2$d/console/

            Try these in another terminal. Ctrl-C here ends the demo and deletes its data.

            Somebody has deleted /config/. See what happened, and take it back:
              %1$s undo /config/ --endpoints 127.0.0.1:%2$d
              %1$s undo /config/ --before %3$s --endpoints 127.0.0.1:%2$d

            One of the tenants shop, billing and ci is noisy. Find it, and its busiest key:
              %1$s tenant list --endpoints 127.0.0.1:%2$d
              %1$s top --once --endpoints 127.0.0.1:%2$d

            Stop the leader. The table then shows the next one, and an error for the stopped member:
              kill %4$d
              %1$s endpoint status --cluster -w table --endpoints 127.0.0.1:%2$d

            """;
    private static final String RESTORE =
            """
            The continuous backup is ready. Restore one tenant from it, while the others go on:
              %s tenant restore shop '%s' --endpoints 127.0.0.1:%d

            """;

    private final Console console;
    private final DemoProcesses processes;
    private final DemoClients clients = new DemoClients();

    /** For the clients of each member, for its peers, and for the agent. */
    private final int[] ports = FreePorts.find(2 * MEMBERS + 1);

    private DemoCommand(Console console, DemoProcesses processes) throws IOException {
        this.console = console;
        this.processes = processes;
    }

    public static Command command() {
        String summary = "Runs a small cluster to try things on, until Ctrl-C.";
        return Command.of("demo", "", summary, DemoCommand::run)
                .explained(
                        "It has three members, three busy tenants, a continuous backup, and a folder that somebody has deleted. It listens only on 127.0.0.1, without TLS or users, and leaves no file behind.")
                .examples("demo");
    }

    private static int run(Invocation call) {
        try (var processes = new DemoProcesses();
                var unused = new ExitHook(processes::close)) {
            new DemoCommand(call.console(), processes).serve();
        } catch (IOException e) {
            throw new ToolFailure("the demo has failed: " + Reasons.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.FAILURE;
    }

    private void serve() throws IOException, InterruptedException {
        console.print("Starting three members in %s\n".formatted(processes.directory));
        String cluster = joined(member -> "m%d=%s".formatted(member + 1, url(MEMBERS + member)));
        for (int member = 0; member < MEMBERS; member++) {
            processes.start(
                    "m" + (member + 1),
                    MEMBER.formatted(member + 1, cluster, url(member), url(MEMBERS + member)));
        }
        int leader = 0;
        for (int member = 0; member < MEMBERS; member++) {
            awaitReady(member);
            String status =
                    clients.send(ports[member], "default", "POST /v3/maintenance/status", "{}");
            leader =
                    status.matches("(?s).*\"member_id\":(\"\\d+\").*\"leader\":\\1.*")
                            ? member
                            : leader;
        }
        int shown = ports[(leader + 1) % MEMBERS];
        String deletion = clients.prepare(ports[leader]);
        console.print(
                SUGGESTIONS.formatted(
                        DemoProcesses.PROGRAM, shown, deletion, processes.pid("m" + (leader + 1))));
        processes.start(
                "agent",
                "backup run @/backup --base-every 30m --keep 1h --endpoints %s --listen-metrics-url %s"
                        .formatted(joined(this::url), url(2 * MEMBERS)));
        Threads.start("clients", () -> clients.run(Arrays.copyOf(ports, MEMBERS)));
        awaitReady(2 * MEMBERS);
        console.print(
                RESTORE.formatted(
                        DemoProcesses.PROGRAM, processes.directory.resolve("backup"), shown));
        for (; ; Thread.sleep(200)) {
            Optional<String> ended = processes.anyEnded();
            if (ended.isPresent()) {
                console.print(
                        "%s has stopped. The demo starts it again in 20 s.\n"
                                .formatted(ended.get()));
                Thread.sleep(20_000);
                processes.restart(ended.get());
                console.print(ended.get() + " is starting again.\n");
            }
        }
    }

    private String url(int port) {
        return "http://127.0.0.1:" + ports[port];
    }

    private static String joined(IntFunction<String> ofMember) {
        return IntStream.range(0, MEMBERS).mapToObj(ofMember).collect(Collectors.joining(","));
    }

    private void awaitReady(int port) throws IOException, InterruptedException {
        for (long begun = System.nanoTime(); ; Thread.sleep(100)) {
            try {
                clients.send(ports[port], "default", "GET /readyz", "");
                return;
            } catch (IOException notYet) {
                boolean failed = port < MEMBERS && processes.anyEnded().isPresent();
                if (failed || System.nanoTime() - begun > PATIENCE_NANOS) {
                    String name =
                            processes
                                    .anyEnded()
                                    .orElse(port < MEMBERS ? "m" + (port + 1) : "agent");
                    throw new IOException(
                            name + " is not ready:\n" + Files.readString(processes.log(name)),
                            notYet);
                }
            }
        }
    }
}
