package io.metastore.log;

/**
 * The rotation settings of a log file.
 *
 * @param sizeMegabytesMax the size at which the file is rotated
 * @param ageDaysMax the maximum age of old files; 0 for no limit
 * @param filesMax the maximum number of old files; 0 for no limit
 * @param localTime whether the names of old files use the local time instead of UTC
 * @param compress whether old files are compressed
 */
public record Rotation(
        int sizeMegabytesMax, int ageDaysMax, int filesMax, boolean localTime, boolean compress) {}
