package io.metastore.cli.bench.run;

import io.metastore.cli.bench.report.LoadSetup;
import io.metastore.cli.bench.report.PhaseResult;
import io.metastore.cli.bench.report.Report;
import io.metastore.cli.bench.report.ReportText;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.output.Output;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.connection.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs a load, from the first connection to the report. */
public final class LoadRun {
    private final ToolContext context;
    private final Output output;
    private final LoadOptions options;

    public LoadRun(ToolContext context, Output output, LoadOptions options) {
        this.context = context;
        this.output = output;
        this.options = options;
    }

    /**
     * Runs the load and prints the results.
     *
     * @param name of the command
     * @return the exit code
     * @throws CommandFailure if the cluster is unavailable; results so far are printed
     */
    public int run(String name, Function<LoadContext, Workload> workload) {
        options.check();
        List<Endpoint> members = new Targets(options.connection()).find(options.target());
        List<Connection> connections = connect(members);
        try (var timer = new TimerThread(context.nanoTime())) {
            var loadContext =
                    new LoadContext(
                            connections,
                            options.clients(members.size()),
                            options.seed(),
                            options.connection().commandTimeout(),
                            timer,
                            context.nanoTime());
            return run(name, loadContext, workload.apply(loadContext));
        } finally {
            connections.forEach(Connection::close);
        }
    }

    private List<Connection> connect(List<Endpoint> members) {
        return IntStream.range(0, options.connections(members.size()))
                .mapToObj(i -> members.get(i % members.size()))
                .map(options.connection()::connectDirectly)
                .toList();
    }

    private int run(String name, LoadContext loadContext, Workload workload) {
        try (var interrupt = new Interrupt()) {
            try {
                List<Operation> clients = workload.prepare();
                interrupt.arm();
                PhaseResult outcome = measure(loadContext, workload, clients, interrupt);
                return print(new Report(setting(name, loadContext), outcome));
            } finally {
                workload.finish();
            }
        }
    }

    private int print(Report report) {
        output.print(ReportText.of(report));
        String failure = report.outcome().failure();
        if (failure != null) {
            throw new CommandFailure(failure);
        }
        return report.hasSuccess() ? ExitCode.OK : ExitCode.FAILURE;
    }

    private PhaseResult measure(
            LoadContext loadContext,
            Workload workload,
            List<Operation> clients,
            Interrupt interrupt) {
        var measurement = new Measurement(context, options, loadContext, interrupt);
        if (!options.warmUp().isZero()) {
            PhaseResult warm =
                    measurement.run(workload, clients, LoadLimit.of(options.warmUp()), "warm-up");
            if (warm.isEarly()) {
                return warm;
            }
            workload.reset();
        }
        return measurement.run(workload, clients, options.limit(), "measured");
    }

    private LoadSetup setting(String name, LoadContext loadContext) {
        List<String> members = new ArrayList<>();
        for (Connection connection : loadContext.connections()) {
            String member = connection.endpoint().toString();
            if (!members.contains(member)) {
                members.add(member);
            }
        }
        return new LoadSetup(
                name,
                List.copyOf(members),
                loadContext.clients(),
                loadContext.connections().size(),
                options.rate());
    }
}
