package io.metastore.http.health;

import io.metastore.http.response.PlainText;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /livez} or {@code /readyz}, and each check at a path below it. {@code verbose}
 * shows all checks, and {@code exclude} skips individual ones. Event loop.
 */
public final class ChecksHandler implements Handler<RoutingContext> {
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    private final String type;
    private final List<NodeCheck> checks;
    private final Function<RoutingContext, List<NodeCheck>> optionals;
    private final HealthObserver observer;

    /**
     * @param type the name of the endpoint, {@code livez} or {@code readyz}
     * @param optionals checks that run only if a parameter has their name
     */
    public ChecksHandler(
            String type,
            List<NodeCheck> checks,
            Function<RoutingContext, List<NodeCheck>> optionals,
            HealthObserver observer) {
        this.type = type;
        this.checks = List.copyOf(checks);
        this.optionals = optionals;
        this.observer = observer;
    }

    @Override
    public void handle(RoutingContext routing) {
        List<NodeCheck> wanted = wanted(routing);
        if (wanted == null) {
            PlainText.notFound(routing.request());
        } else if (PlainText.allowsGet(routing.request())) {
            run(wanted, routing);
        }
    }

    /** The checks to run, or null if the path does not exist. */
    private @Nullable List<NodeCheck> wanted(RoutingContext routing) {
        String path = routing.request().path();
        String all = "/" + type;
        List<NodeCheck> optional = optionals.apply(routing);
        if (path.equals(all)) {
            Set<String> excluded = Set.copyOf(routing.queryParam("exclude"));
            return Stream.concat(
                            checks.stream().filter(check -> !excluded.contains(check.name())),
                            optional.stream()
                                    .filter(check -> routing.queryParams().contains(check.name())))
                    .toList();
        }
        for (NodeCheck check : Stream.concat(checks.stream(), optional.stream()).toList()) {
            if (path.equals(all + "/" + check.name())) {
                return List.of(check);
            }
        }
        return null;
    }

    private void run(List<NodeCheck> wanted, RoutingContext routing) {
        boolean verbose = routing.queryParams().contains("verbose");
        Context context = routing.vertx().getOrCreateContext();
        List<CompletableFuture<Line>> lines = wanted.stream().map(this::line).toList();
        CompletionStage<Void> all =
                CompletableFuture.allOf(lines.toArray(CompletableFuture[]::new));
        all.thenAccept(
                done -> {
                    List<Line> results = lines.stream().map(CompletableFuture::join).toList();
                    context.runOnContext(ignored -> answer(routing.request(), results, verbose));
                });
    }

    private CompletableFuture<Line> line(NodeCheck check) {
        return check.run()
                .thenApply(
                        result -> {
                            observer.checked(type, check.name(), result.ok());
                            return new Line(check, result);
                        })
                .toCompletableFuture();
    }

    private static void answer(HttpServerRequest request, List<Line> lines, boolean verbose) {
        boolean ok = lines.stream().allMatch(line -> line.result().ok());
        StringBuilder body = new StringBuilder();
        if (verbose || !ok) {
            lines.stream()
                    .filter(line -> lines.size() == 1 || !line.isQuiet())
                    .forEach(line -> body.append(line.text()));
        }
        body.append(ok ? "ok\n" : "\n");
        PlainText.answer(request, ok ? OK : UNAVAILABLE, body.toString());
    }

    private record Line(NodeCheck check, CheckResult result) {
        boolean isQuiet() {
            return check.isQuiet() && result.equals(CheckResult.passed());
        }

        String text() {
            String name = check.name();
            String warning = result.reason().isEmpty() ? "" : ", but " + result.reason();
            return result.ok()
                    ? "[+]" + name + " ok" + warning + "\n"
                    : "[-]" + name + " failed: " + result.reason() + "\n";
        }
    }
}
