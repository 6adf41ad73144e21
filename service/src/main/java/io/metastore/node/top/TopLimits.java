package io.metastore.node.top;

import io.metastore.input.InvalidInputException;

/** What a request may ask for. In a request, 0 stands for the default. */
public final class TopLimits {
    public static final int ROWS = 10;
    public static final int ROWS_MAX = 100;
    public static final int INTERVAL_MILLIS = 3_000;
    public static final int INTERVAL_MILLIS_MAX = 60_000;

    private static final int INTERVAL_MILLIS_MIN = 100;

    private TopLimits() {}

    static int rows(int wanted) {
        if (wanted < 0 || wanted > ROWS_MAX) {
            throw new InvalidInputException("the limit must be between 1 and " + ROWS_MAX);
        }
        return wanted == 0 ? ROWS : wanted;
    }

    static int intervalMillis(int wanted) {
        if (wanted != 0 && (wanted < INTERVAL_MILLIS_MIN || wanted > INTERVAL_MILLIS_MAX)) {
            throw new InvalidInputException("the interval must be between 100ms and 1m");
        }
        return wanted == 0 ? INTERVAL_MILLIS : wanted;
    }
}
