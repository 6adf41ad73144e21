package io.metastore.cli.tool.backup;

import io.metastore.cli.tool.Progress;
import io.metastore.cli.tool.ToolContext;
import io.metastore.continuous.Replay;
import org.jspecify.annotations.Nullable;

/** Shows the progress of replays: first the bytes of a base, then the revisions. One thread. */
public final class ReplayProgress implements AutoCloseable {
    private final ToolContext context;
    private @Nullable Progress shown;
    private String unit = "";

    public ReplayProgress(ToolContext context) {

        this.context = context;
    }

    public Replay.Watchers watchers() {
        return new Replay.Watchers(
                (what, done, total) -> in("").at(what, done, total),
                (what, done, total) -> in("revisions").at(what, done, total));
    }

    private Progress in(String wanted) {
        if (shown == null || !unit.equals(wanted)) {
            clear();
            unit = wanted;
            shown = context.progress(wanted);
        }
        return shown;
    }

    /** Makes room for a line of output. */
    public void clear() {
        if (shown != null) {
            shown.close();
            shown = null;
        }
    }

    @Override
    public void close() {
        clear();
    }
}
