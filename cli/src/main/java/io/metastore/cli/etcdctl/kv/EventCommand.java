package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.cli.command.ChildProcess;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.output.GoQuote;
import java.util.List;
import java.util.Map;

/** The command behind {@code --} of a watch. It runs for each event. */
final class EventCommand {
    private EventCommand() {}

    /**
     * Runs the command for the events of a response, one after another.
     *
     * @param command the program and its arguments; empty for none
     * @throws CommandFailure if the command fails
     */
    static void run(Invocation call, List<String> command, WatchResponse response) {
        if (command.isEmpty()) {
            return;
        }
        for (Event event : response.getEventsList()) {
            int code =
                    ChildProcess.start(command, variables(response, event), call.terminal())
                            .await();
            if (code != 0) {
                throw new CommandFailure(
                        "command %s error (exit status %d)".formatted(command, code));
            }
        }
    }

    private static Map<String, String> variables(WatchResponse response, Event event) {
        return Map.of(
                "ETCD_WATCH_REVISION",
                Long.toString(response.getHeader().getRevision()),
                "ETCD_WATCH_EVENT_TYPE",
                "\"" + event.getType() + "\"",
                "ETCD_WATCH_KEY",
                GoQuote.of(event.getKv().getKey()),
                "ETCD_WATCH_VALUE",
                GoQuote.of(event.getKv().getValue()));
    }
}
