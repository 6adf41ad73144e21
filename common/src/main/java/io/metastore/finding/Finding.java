package io.metastore.finding;

import io.metastore.api.admin.MemberFacts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One thing that is wrong with a cluster. It counts no seconds, so it stays the same while that
 * lasts.
 *
 * @param members those that it is about
 * @param title one line without a full stop
 * @param details sentences about causes and consequences
 * @param figures the numbers in these texts, for other languages
 * @param since null unless a member has seen it begin
 */
public record Finding(
        FindingKind kind,
        Severity severity,
        List<MemberFacts> members,
        String title,
        List<String> details,
        Advice advice,
        Map<String, Integer> figures,
        @Nullable Instant since) {
    public static final Comparator<Finding> WORST_FIRST =
            Comparator.comparing(Finding::severity).thenComparing(Finding::kind);

    /**
     * What to do about a finding.
     *
     * @param commands the arguments of each {@code metastore} command that the text refers to
     */
    public record Advice(String text, List<List<String>> commands) {
        public static Advice of(String text) {
            return new Advice(text, List.of());
        }
    }

    public static Finding of(FindingKind kind, Severity severity, String title, Advice advice) {
        return new Finding(kind, severity, List.of(), title, List.of(), advice, Map.of(), null);
    }

    public Finding about(List<MemberFacts> some) {
        return new Finding(kind, severity, some, title, details, advice, figures, since);
    }

    /** Empty sentences are left out. */
    public Finding explained(List<String> sentences) {
        List<String> told = sentences.stream().filter(one -> !one.isEmpty()).toList();
        return new Finding(kind, severity, members, title, told, advice, figures, since);
    }

    Finding counting(Map<String, Integer> numbers) {
        return new Finding(kind, severity, members, title, details, advice, numbers, since);
    }

    Finding begun(@Nullable Instant onset) {
        return new Finding(kind, severity, members, title, details, advice, figures, onset);
    }

    /** The IDs under which its onsets are noted. */
    List<Long> subjects() {
        return members.isEmpty() ? List.of(0L) : members.stream().map(MemberFacts::getId).toList();
    }

    /** The name of a member, or its ID until it has one. */
    public static String nameOf(MemberFacts member) {
        return member.getName().isEmpty() ? Long.toHexString(member.getId()) : member.getName();
    }
}
