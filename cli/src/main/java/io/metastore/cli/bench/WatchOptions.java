package io.metastore.cli.bench;

import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.load.WatchLoad;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.bench.run.OptionChecks;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for watchers. */
final class WatchOptions {
    private static final int WATCHERS_MAX = 1_000_000;

    @Mixin private ValueOptions values = new ValueOptions();

    @Option(
            names = "--watchers",
            paramLabel = "<n>",
            defaultValue = "100",
            description = "Number of watchers, spread over the keys (${DEFAULT-VALUE}).")
    private int watchers;

    @Option(
            names = "--watched-keys",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Number of keys to watch and write in turn (${DEFAULT-VALUE}).")
    private int watchedKeys;

    @Option(
            names = "--streams",
            paramLabel = "<n>",
            description = "Number of streams that the watchers share (one per connection).")
    private @Nullable Integer streams;

    /** Creates and runs the load. */
    int run(String name, ToolContext context, LoadOptions load) {
        Keys keys = values.keys("--watched-keys", watchedKeys);
        OptionChecks.atLeast("--watchers", watchers, 1);
        OptionChecks.atMost("--watchers", watchers, WATCHERS_MAX, "use several processes");
        OptionChecks.atLeast("--streams", streams == null ? 1 : streams, 1);
        Values made = values.values(WatchLoad.STAMP_BYTES, load.seed());
        // Does not depend on the seed, so that events of other runs are not mistaken for those of
        // this one.
        long run = ThreadLocalRandom.current().nextLong();
        return new LoadRun(context, load)
                .run(
                        name,
                        loadContext ->
                                new WatchLoad(loadContext, keys, made, watching(loadContext), run));
    }

    private WatchLoad.Watching watching(LoadContext loadContext) {
        int wanted = streams == null ? loadContext.connections().size() : streams;
        return new WatchLoad.Watching(watchers, Math.min(wanted, watchers));
    }
}
