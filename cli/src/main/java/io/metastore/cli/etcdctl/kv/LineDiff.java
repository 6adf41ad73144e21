package io.metastore.cli.etcdctl.kv;

import java.util.ArrayList;
import java.util.List;

/** The lines that differ between two texts. */
public final class LineDiff {
    /** Above this product of lines, finding what two texts have in common takes too long. */
    private static final long COMPARISONS_MAX = 4_000_000;

    private final List<String> before;
    private final List<String> after;
    private final List<String> differences = new ArrayList<>();

    private LineDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
    }

    /** Returns removed lines with a minus sign and added ones with a plus sign, in order. */
    static List<String> of(String before, String after) {
        return aligned(before, after).stream().filter(line -> !line.startsWith(" ")).toList();
    }

    /** The same with the common lines between them, each after a space. */
    public static List<String> aligned(String before, String after) {
        LineDiff diff = new LineDiff(before.lines().toList(), after.lines().toList());
        diff.compare();
        return diff.differences;
    }

    private void compare() {
        int start = 0;
        while (start < Math.min(before.size(), after.size())
                && before.get(start).equals(after.get(start))) {
            differences.add(" " + before.get(start++));
        }
        int end = 0;
        while (end < Math.min(before.size(), after.size()) - start
                && before.get(before.size() - 1 - end).equals(after.get(after.size() - 1 - end))) {
            end++;
        }
        List<String> old = before.subList(start, before.size() - end);
        List<String> changed = after.subList(start, after.size() - end);
        if ((long) old.size() * changed.size() > COMPARISONS_MAX) {
            old.forEach(line -> differences.add("-" + line));
            changed.forEach(line -> differences.add("+" + line));
        } else {
            compare(old, changed, common(old, changed));
        }
        before.subList(before.size() - end, before.size())
                .forEach(line -> differences.add(" " + line));
    }

    /** For each pair of positions, how many lines the rests of the texts have in common. */
    private static int[][] common(List<String> old, List<String> changed) {
        int[][] common = new int[old.size() + 1][changed.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = changed.size() - 1; j >= 0; j--) {
                common[i][j] =
                        old.get(i).equals(changed.get(j))
                                ? common[i + 1][j + 1] + 1
                                : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        return common;
    }

    private void compare(List<String> old, List<String> changed, int[][] common) {
        int i = 0;
        int j = 0;
        while (i < old.size() || j < changed.size()) {
            boolean both = i < old.size() && j < changed.size();
            if (both && old.get(i).equals(changed.get(j))) {
                differences.add(" " + old.get(i++));
                j++;
            } else if (j == changed.size() || (both && common[i + 1][j] >= common[i][j + 1])) {
                differences.add("-" + old.get(i++));
            } else {
                differences.add("+" + changed.get(j++));
            }
        }
    }
}
