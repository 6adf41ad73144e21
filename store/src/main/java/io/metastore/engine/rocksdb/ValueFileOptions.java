package io.metastore.engine.rocksdb;

import io.metastore.engine.View;
import io.metastore.engine.values.ValueDisk;
import java.util.function.Predicate;

/**
 * How a {@link RocksDbEngine} writes value files. It can always read them.
 *
 * @param allowed whether a state may get pointers. It may only read META
 * @param fileBytesMax a file ends when it has reached this size
 * @param slackBytes the files may waste so much, however little they hold
 */
public record ValueFileOptions(
        Predicate<View> allowed, ValueDisk disk, int fileBytesMax, long slackBytes) {
    private static final int FILE_BYTES_MAX = 64 << 20;
    private static final long SLACK_BYTES = 128L << 20;

    /** All records stay in their rows. */
    public static final ValueFileOptions NONE = when(state -> false);

    public static ValueFileOptions when(Predicate<View> allowed) {
        return new ValueFileOptions(allowed, ValueDisk.SYSTEM, FILE_BYTES_MAX, SLACK_BYTES);
    }
}
