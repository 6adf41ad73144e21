package io.metastore.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the name that the user probably meant. */
public final class NearestName {
    private NearestName() {}

    /** The name with the fewest edits (Wagner and Fischer), if they are few for its length. */
    public static Optional<String> of(String written, Collection<String> names) {
        return names.stream()
                .min(
                        Comparator.comparingInt((String name) -> edits(written, name))
                                .thenComparing(n -> n))
                .filter(name -> edits(written, name) <= Math.max(2, written.length() / 3));
    }

    /** The end of a message that suggests the nearest name, after a prefix; empty without one. */
    public static String hint(String written, Collection<String> names, String prefix) {
        return of(written, names).map(name -> "; did you mean " + prefix + name + "?").orElse("");
    }

    /** Swapping two neighbours is one edit, because it is one slip of the fingers. */
    private static int edits(String left, String right) {
        int[][] edits = new int[left.length() + 1][right.length() + 1];
        for (int l = 0; l <= left.length(); l++) {
            for (int r = 0; r <= right.length(); r++) {
                if (l == 0 || r == 0) {
                    edits[l][r] = l + r;
                    continue;
                }
                int change = left.charAt(l - 1) == right.charAt(r - 1) ? 0 : 1;
                int addition = 1 + Math.min(edits[l - 1][r], edits[l][r - 1]);
                edits[l][r] = Math.min(edits[l - 1][r - 1] + change, addition);
                if (l > 1
                        && r > 1
                        && left.charAt(l - 1) == right.charAt(r - 2)
                        && left.charAt(l - 2) == right.charAt(r - 1)) {
                    edits[l][r] = Math.min(edits[l][r], edits[l - 2][r - 2] + 1);
                }
            }
        }
        return edits[left.length()][right.length()];
    }
}
