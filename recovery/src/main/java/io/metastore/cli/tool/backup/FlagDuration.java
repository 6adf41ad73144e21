package io.metastore.cli.tool.backup;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.text.Times;
import java.time.Duration;

/** Reads the durations of the commands for continuous backups, which may be given in days. */
final class FlagDuration {
    private static final Duration MIN = Duration.ofMillis(100);

    private FlagDuration() {}

    static Duration of(Arguments flags, String name) {
        String flag = "--" + name;
        String text = flags.text(name);
        try {
            Duration duration = Times.duration(text);
            if (duration.compareTo(MIN) < 0) {
                throw new ToolUsageException(flag + " must be at least 100ms");
            }
            return duration;
        } catch (IllegalArgumentException wrong) {
            throw new ToolUsageException("%s: expected %s".formatted(flag, wrong.getMessage()));
        }
    }
}
