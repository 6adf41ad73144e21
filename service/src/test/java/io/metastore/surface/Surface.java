package io.metastore.surface;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Subjects, such as a flag or a field, with facts about each. What a subject <em>offers</em> must
 * stay. What it <em>needs</em> from its users may go or become less, but not more. New subjects are
 * free.
 */
final class Surface {
    private static final String NEEDS = "needs ";
    private static final Pattern LIMIT = Pattern.compile("(needs (min|max)\\w*) (-?[\\d.]+)");

    private final Map<String, Set<String>> subjects = new TreeMap<>();

    /** Reads what {@link #text} has written. Lines that begin with # are comments. */
    static Surface parse(String text) {
        var surface = new Surface();
        for (String line : text.lines().filter(line -> !line.startsWith("#")).toList()) {
            List<String> cells = List.of(line.split("\t", -1));
            surface.facts(cells.get(0)).addAll(cells.subList(1, cells.size()));
        }
        return surface;
    }

    Surface offers(String subject, String... facts) {
        Set<String> known = facts(subject);
        for (String fact : facts) {
            known.add(fact.replaceAll("\\s+", " ").strip());
        }
        return this;
    }

    /**
     * @param condition a limit if it is a word that begins with min or max, and a number
     */
    Surface needs(String subject, String condition) {
        return offers(subject, NEEDS + condition);
    }

    /** One line for each subject, with a tab before each fact. */
    String text() {
        var text = new StringBuilder();
        subjects.forEach(
                (subject, facts) -> {
                    text.append(subject);
                    facts.forEach(fact -> text.append('\t').append(fact));
                    text.append('\n');
                });
        return text.toString();
    }

    /** What worked with that release and does not work with this surface, one line each. */
    List<String> breaks(Surface release) {
        List<String> breaks = new ArrayList<>();
        release.subjects.forEach(
                (subject, released) -> {
                    Set<String> facts = subjects.get(subject);
                    if (facts == null) {
                        breaks.add(subject + ": is gone");
                        return;
                    }
                    released.stream()
                            .filter(fact -> !fact.startsWith(NEEDS) && !facts.contains(fact))
                            .forEach(fact -> breaks.add(subject + ": has lost " + fact));
                    facts.stream()
                            .filter(fact -> fact.startsWith(NEEDS))
                            .filter(fact -> released.stream().noneMatch(old -> implies(old, fact)))
                            .forEach(fact -> breaks.add(subject + ": newly " + fact));
                });
        return breaks;
    }

    private static boolean implies(String released, String condition) {
        Matcher old = LIMIT.matcher(released);
        Matcher limit = LIMIT.matcher(condition);
        if (!old.matches() || !limit.matches() || !old.group(1).equals(limit.group(1))) {
            return released.equals(condition);
        }
        int order = new BigDecimal(limit.group(3)).compareTo(new BigDecimal(old.group(3)));
        return limit.group(2).equals("min") ? order <= 0 : order >= 0;
    }

    private Set<String> facts(String subject) {
        return subjects.computeIfAbsent(subject, absent -> new TreeSet<>());
    }
}
