package io.metastore.cli.etcdctl.production;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a cluster lacks. Members with the same problem share a line. Used by one thread. */
public final class Findings {
    private record Finding(Safeguard safeguard, String problem, String remedy) {}

    private final List<Safeguard> skipped;
    private final Map<Finding, Set<String>> affected = new LinkedHashMap<>();
    private final List<String> unchecked = new ArrayList<>();

    Findings(List<Safeguard> skipped) {
        this.skipped = skipped;
    }

    /** Whether everything was checked, and nothing is missing. */
    public boolean isEmpty() {
        return affected.isEmpty() && unchecked.isEmpty();
    }

    /** One line for each finding, or one that says what was checked. */
    public String text() {
        if (isEmpty()) {
            return Stream.of(Safeguard.values())
                    .filter(safeguard -> !skipped.contains(safeguard))
                    .map(Safeguard::toString)
                    .collect(Collectors.joining(", ", "Nothing is missing. Checked: ", ".\n"));
        }
        Stream<String> lines =
                affected.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(Comparator.comparing(Finding::safeguard)))
                        .map(entry -> line(entry.getKey(), entry.getValue()));
        return Stream.concat(unchecked.stream(), lines).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Adds a problem of the whole cluster. */
    void add(Safeguard safeguard, String problem, String remedy) {
        add(new Finding(safeguard, problem, remedy), List.of());
    }

    void add(Safeguard safeguard, MemberFacts member, String problem, String remedy) {
        add(new Finding(safeguard, problem, remedy), List.of(member.name()));
    }

    private void add(Finding finding, List<String> members) {
        if (!skipped.contains(finding.safeguard())) {
            affected.computeIfAbsent(finding, first -> new TreeSet<>()).addAll(members);
        }
    }

    /** What could not be read may lack any safeguard, so this cannot be skipped. */
    void addUnchecked(String what, String reason, String remedy) {
        unchecked.add("unchecked (%s): %s. %s".formatted(what, reason, remedy).replace('\n', ' '));
    }

    private static String line(Finding finding, Set<String> members) {
        String names = members.isEmpty() ? "" : " (" + String.join(", ", members) + ")";
        return "%s%s: %s %s"
                .formatted(finding.safeguard(), names, finding.problem(), finding.remedy());
    }
}
