package io.metastore.log;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the log.
 *
 * @param level etcd's name of the lowest level to log
 * @param json whether to use the JSON layout
 * @param stdout whether to log to standard output
 * @param stderr whether to log to standard error
 * @param files the files to log to
 * @param rotation the rotation of the file; null for none
 */
public record LogSettings(
        String level,
        boolean json,
        boolean stdout,
        boolean stderr,
        List<Path> files,
        @Nullable Rotation rotation) {
    public LogSettings {
        files = List.copyOf(files);
    }

    /** The default settings: JSON lines on standard error. */
    public static LogSettings ofPrograms() {
        return new LogSettings("info", true, false, true, List.of(), null);
    }

    public LogSettings withLevel(String other) {
        return new LogSettings(other, json, stdout, stderr, files, rotation);
    }
}
