package io.metastore.engine.values;

import java.io.IOException;
import java.nio.file.Path;

/** A value file does not have the bytes that were written to it. */
public final class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedFileException(Path file, String fault) {
        super("the value file " + file + " " + fault);
    }
}
