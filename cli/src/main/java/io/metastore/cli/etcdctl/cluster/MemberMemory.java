package io.metastore.cli.etcdctl.cluster;

import io.metastore.cli.command.Invocation;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalDouble;

/** Reads from the metrics of a member how much memory it uses. */
final class MemberMemory {
    private static final String METRIC = "process_resident_memory_bytes ";

    private MemberMemory() {}

    /**
     * The memory of a member.
     *
     * @return empty if the member has no such metric, or after a note if it cannot be read
     */
    static OptionalDouble residentBytes(Invocation call, String endpoint) {
        try {
            return in(call.page(endpoint, "/metrics"));
        } catch (IOException e) {
            call.note(Reasons.of(e));
            return OptionalDouble.empty();
        }
    }

    /** The value in the text format of Prometheus. */
    static OptionalDouble in(String metrics) {
        return Arrays.stream(metrics.split("\n", -1))
                .filter(line -> line.startsWith(METRIC))
                .mapToDouble(line -> Double.parseDouble(line.substring(METRIC.length())))
                .findFirst();
    }
}
