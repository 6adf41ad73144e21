package io.metastore.finding;

import io.metastore.api.admin.ClusterFacts;
import io.metastore.api.admin.Onset;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges the state of a cluster, for the console and for the commands. */
public final class FindingRules {
    private FindingRules() {}

    /** What is wrong, the worst first; empty if the cluster is healthy. */
    public static List<Finding> apply(ClusterFacts facts) {
        return Stream.concat(new MemberRules(facts).apply(), new DataRules(facts).apply())
                .flatMap(Optional::stream)
                .map(finding -> finding.begun(since(finding, facts.getOnsetsList())))
                .sorted(Finding.WORST_FIRST)
                .toList();
    }

    /** A finding about several members holds since the last of them has joined it. */
    private static @Nullable Instant since(Finding finding, List<Onset> onsets) {
        return onsets.stream()
                .filter(onset -> onset.getKind().equals(finding.kind().name()))
                .filter(onset -> finding.subjects().contains(onset.getMemberId()))
                .map(onset -> Instant.ofEpochSecond(onset.getUnixSeconds()))
                .max(Instant::compareTo)
                .orElse(null);
    }
}
