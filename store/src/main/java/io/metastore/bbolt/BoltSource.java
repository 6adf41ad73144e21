package io.metastore.bbolt;

import java.io.IOException;

/** The content of a file. It is read twice and must be the same both times. */
@FunctionalInterface
public interface BoltSource {
    /** Passes on all buckets in ascending order of their names, each followed by its rows. */
    void writeTo(BoltRows rows) throws IOException;
}
