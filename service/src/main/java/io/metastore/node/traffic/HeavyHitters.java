package io.metastore.node.traffic;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Adds up four figures by name in a table of fixed size, and keeps the names for which any figure
 * is large. Not thread-safe.
 *
 * <p>This is Space-Saving (Metwally, Agrawal and El Abbadi) with removals in batches. A full table
 * keeps an eighth of its size for each figure. A name that enters later may have been removed
 * before, so it competes with the most that it can have lost. A name with more than {@code 8 /
 * size} of the sum of a figure is therefore in the table, and has lost less than that. The sums
 * that the table reports are never too high, and exact until it has been full.
 */
public final class HeavyHitters<N> {
    private static final int FIGURES = 4;

    private final int size;
    private final UnaryOperator<N> copy;

    /** Each row has its sums, followed by the most that each can have lost. */
    private final Map<N, long[]> rows = new HashMap<>();

    private final long[] lostMax = new long[FIGURES];
    private boolean approximate;

    /**
     * @param copy makes a name fit to be kept
     */
    public HeavyHitters(int size, UnaryOperator<N> copy) {
        this.size = size;
        this.copy = copy;
    }

    public void add(N name, long... figures) {
        long[] row = rows.get(name);
        if (row == null) {
            if (rows.size() == size) {
                removeSmallRows();
            }
            row = new long[2 * FIGURES];
            System.arraycopy(lostMax, 0, row, FIGURES, FIGURES);
            rows.put(copy.apply(name), row);
        }
        for (int figure = 0; figure < FIGURES; figure++) {
            row[figure] += figures[figure];
        }
    }

    /** Whether rows have been removed. */
    public boolean isApproximate() {
        return approximate;
    }

    /** Passes each name and its four sums to the visitor. */
    public void forEach(BiConsumer<N, long[]> visitor) {
        rows.forEach((name, row) -> visitor.accept(name, Arrays.copyOf(row, FIGURES)));
    }

    private void removeSmallRows() {
        long[] sorted = new long[size];
        for (int figure = 0; figure < FIGURES; figure++) {
            int next = 0;
            for (long[] row : rows.values()) {
                sorted[next++] = atMost(row, figure);
            }
            Arrays.sort(sorted);
            lostMax[figure] = Math.max(lostMax[figure], sorted[size - 1 - size / (2 * FIGURES)]);
        }
        rows.values().removeIf(this::isSmall);
        approximate = true;
    }

    private boolean isSmall(long[] row) {
        for (int figure = 0; figure < FIGURES; figure++) {
            if (atMost(row, figure) > lostMax[figure]) {
                return false;
            }
        }
        return true;
    }

    private static long atMost(long[] row, int figure) {
        return row[figure] + row[FIGURES + figure];
    }
}
