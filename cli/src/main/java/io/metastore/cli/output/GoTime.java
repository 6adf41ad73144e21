package io.metastore.cli.output;

import java.math.BigDecimal;

/** Durations as Go prints them, such as {@code 56.63561ms}. */
public final class GoTime {
    private static final int MICRO_DIGITS = 3;
    private static final int MILLI_DIGITS = 6;
    private static final int SECOND_DIGITS = 9;
    private static final long SECONDS_PER_MINUTE = 60;

    private GoTime() {}

    public static String of(long nanos) {
        if (nanos < 1_000) {
            return nanos + "ns";
        }
        if (nanos < 1_000_000) {
            return shifted(nanos, MICRO_DIGITS) + "µs";
        }
        if (nanos < 1_000_000_000) {
            return shifted(nanos, MILLI_DIGITS) + "ms";
        }
        long minutes = nanos / 1_000_000_000 / SECONDS_PER_MINUTE;
        String seconds =
                shifted(nanos - minutes * SECONDS_PER_MINUTE * 1_000_000_000, SECOND_DIGITS);
        return (minutes == 0 ? "" : minutes + "m") + seconds + "s";
    }

    private static String shifted(long nanos, int digits) {
        return BigDecimal.valueOf(nanos, digits).stripTrailingZeros().toPlainString();
    }
}
