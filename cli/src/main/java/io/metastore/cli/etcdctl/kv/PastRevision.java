package io.metastore.cli.etcdctl.kv;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.tool.Reasons;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Asks members which revision was current some time ago. */
final class PastRevision {
    static final String SINCE = "since";

    private PastRevision() {}

    /**
     * The revision at the time in {@code --since}.
     *
     * @throws CommandFailure after a note for each member, if none knows it
     */
    static long of(Invocation call) {
        long seconds = call.arguments().duration(SINCE).toSeconds();
        List<String> reasons = new ArrayList<>();
        for (String endpoint : call.endpoints()) {
            try {
                String page = call.page(endpoint, "/api/v1/revision?ago=" + seconds);
                return new ObjectMapper().readTree(page).at("/data/revision").asLong();
            } catch (IOException unknown) {
                // Another member may run for longer.
                reasons.add(Reasons.of(unknown));
            }
        }
        reasons.forEach(call.terminal()::note);
        throw new CommandFailure(
                ExitCodes.ERROR,
                "no member in --endpoints knows the revision of %s ago. Use --rev."
                        .formatted(call.arguments().text(SINCE)));
    }
}
