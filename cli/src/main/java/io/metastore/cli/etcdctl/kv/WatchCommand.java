package io.metastore.cli.etcdctl.kv;

import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import java.util.ArrayList;
import java.util.List;

/** Prints changes as they happen. Continues with another member if the connection is lost. */
public final class WatchCommand {

    private static final String DIFF = "diff";

    private final Invocation call;
    private final WatchRequests requests;

    /** The first revision whose events have not been printed; 0 if no revision is known yet. */
    private long nextRevision;

    private WatchCommand(Invocation call, WatchRequests requests) {
        this.call = call;
        this.requests = requests;
        this.nextRevision =
                call.arguments().isGiven(TimeFlags.SINCE)
                        ? PastRevision.of(call) + 1
                        : requests.watcher().getStartRevision();
    }

    public static Command command() {
        List<Flag> flags = new ArrayList<>(WatchRequests.FLAGS);
        flags.add(Flag.bool(DIFF, "Print the lines that are different."));
        flags.add(TimeFlags.flag(TimeFlags.SINCE, "Start with the changes of this time"));
        return Command.of(
                        "watch",
                        "<key> [range_end] [-- command]",
                        "Prints changes as they happen, and runs a command for each of them.",
                        WatchCommand::run)
                .with(flags.toArray(Flag[]::new))
                .examples(
                        "watch greeting",
                        "watch --prefix /config/ --rev 7 --prev-kv",
                        "watch --prefix /config/ --diff --since 10m",
                        "watch --prefix /config/ -- sh -c 'echo $ETCD_WATCH_KEY has changed'");
    }

    private static int run(Invocation call) {
        if (call.arguments().isOn("interactive")) {
            return new InteractiveWatch(call).run();
        }
        if (call.arguments().isGiven(TimeFlags.SINCE) && call.arguments().isGiven("rev")) {
            throw CommandFailure.arguments("--since and --rev exclude each other");
        }
        return new WatchCommand(
                        call, WatchRequests.of(call.arguments(), call.terminal().environment()))
                .follow();
    }

    private int follow() {
        while (true) {
            WatchCreateRequest watcher =
                    requests.watcher().toBuilder()
                            .setStartRevision(nextRevision)
                            .setPrevKv(
                                    requests.watcher().getPrevKv() || call.arguments().isOn(DIFF))
                            .build();
            try (WatchStream stream = new WatchStream(call.client(), watcher)) {
                while (true) {
                    received(stream.next());
                }
            } catch (StatusRuntimeException lost) {
                call.reconnectAfter(lost);
            }
        }
    }

    private void received(WatchResponse response) {
        if (!response.getCreated() || response.getCanceled()) {
            show(call, response);
        }
        if (response.getCanceled()) {
            throw new CommandFailure(ExitCodes.INTERRUPTED, "watch is canceled by the server");
        }
        long complete =
                response.getCreated() && nextRevision <= 0
                        ? response.getHeader().getRevision()
                        : WatchStream.completeUpTo(response);
        if (complete > 0) {
            nextRevision = Math.max(nextRevision, complete + 1);
        }
        EventCommand.run(call, requests.command(), response);
    }

    /** Prints a response that is not only the confirmation of a request. */
    static void show(Invocation call, WatchResponse response) {
        if (response.getCanceled()) {
            call.terminal().note("watch was canceled (" + reason(response) + ")");
        } else if (response.getEventsCount() == 0) {
            call.terminal().print("progress notify: " + response.getHeader().getRevision() + "\n");
        }
        boolean diff = call.arguments().isOn(DIFF) && call.output().isSimple();
        call.print(diff ? new DifferenceAnswer(response) : new WatchAnswer(response));
    }

    private static String reason(WatchResponse response) {
        if (response.getCompactRevision() != 0) {
            return EtcdError.COMPACTED.message();
        }
        return response.getCancelReason().isEmpty()
                ? EtcdError.FUTURE_REVISION.message()
                : response.getCancelReason();
    }
}
