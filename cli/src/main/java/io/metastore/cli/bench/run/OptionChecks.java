package io.metastore.cli.bench.run;

import io.metastore.cli.tool.ToolUsageException;

/** Validates numeric options. */
public final class OptionChecks {
    private OptionChecks() {}

    public static int atLeast(String option, int value, int least) {
        atLeast(option, (long) value, least);
        return value;
    }

    public static long atLeast(String option, long value, long least) {
        if (value < least) {
            throw new ToolUsageException(
                    "%s must be at least %d, not %d".formatted(option, least, value));
        }
        return value;
    }

    public static int atMost(String option, int value, long most, String why) {
        if (value > most) {
            throw new ToolUsageException(
                    "%s must be at most %d, not %d: %s".formatted(option, most, value, why));
        }
        return value;
    }
}
