package io.metastore.jdk;

/** Receives the progress of long work. */
@FunctionalInterface
public interface ProgressListener {
    /** Ignores the progress. */
    ProgressListener NONE = (what, done, total) -> {};

    /**
     * Reports the progress.
     *
     * @param total the total amount; 0 if it is unknown
     */
    void at(String what, long done, long total);
}
