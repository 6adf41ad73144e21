package io.metastore.finding;

import io.metastore.api.admin.Onset;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notes when findings begin. One thread looks, any thread reads. */
public final class Onsets {
    private record Subject(FindingKind kind, long memberId) {}

    /** Null before the first look. What that look has found began at an unknown time. */
    private volatile @Nullable Map<Subject, Optional<Instant>> present;

    public void look(List<Finding> findings, Instant now) {
        Map<Subject, Optional<Instant>> before = present;
        Map<Subject, Optional<Instant>> found = new HashMap<>();
        for (Finding finding : findings) {
            for (long memberId : finding.subjects()) {
                var subject = new Subject(finding.kind(), memberId);
                found.put(
                        subject,
                        before == null
                                ? Optional.empty()
                                : before.getOrDefault(subject, Optional.of(now)));
            }
        }
        present = found;
    }

    public List<Onset> known() {
        Map<Subject, Optional<Instant>> found = present;
        return found == null
                ? List.of()
                : found.entrySet().stream()
                        .flatMap(one -> one.getValue().map(at -> onset(one.getKey(), at)).stream())
                        .toList();
    }

    private static Onset onset(Subject subject, Instant at) {
        return Onset.newBuilder()
                .setKind(subject.kind().name())
                .setMemberId(subject.memberId())
                .setUnixSeconds(at.getEpochSecond())
                .build();
    }
}
