package io.metastore.node.replication;

/**
 * Limits of proposals.
 *
 * @param requestBytesMax largest encoded command; larger ones are rejected
 * @param commandsPerEntryMax commands in one log entry
 * @param bytesPerEntryMax size at which no more commands are added to an entry
 * @param entriesInFlightMax entries sent but not yet applied; far below the retry window
 * @param queuedCommandsMax commands waiting for a place in an entry; further ones are rejected
 * @param queuedBytesMax size of those commands; further ones are rejected
 * @param largeBytesPerSecond what one client may write in large commands while others write
 * @param timeoutMillis time after which a command fails with an unknown outcome
 */
public record ProposalLimits(
        int requestBytesMax,
        int commandsPerEntryMax,
        int bytesPerEntryMax,
        int entriesInFlightMax,
        int queuedCommandsMax,
        long queuedBytesMax,
        int largeBytesPerSecond,
        long timeoutMillis) {
    /** Distance between the oldest and the newest entry in flight: half the retry window. */
    static final int SEQUENCE_SPAN_MAX = 32;

    public ProposalLimits {
        if (entriesInFlightMax < 1 || entriesInFlightMax > SEQUENCE_SPAN_MAX) {
            throw new IllegalArgumentException(
                    "entries in flight must be 1 to 32, not " + entriesInFlightMax);
        }
    }

    /**
     * Limits whose other values were found by measurement.
     *
     * @param messageBytes memory for requests and responses
     */
    public static ProposalLimits of(
            int requestBytesMax,
            long timeoutMillis,
            long messageBytes,
            int queuedCommandsMax,
            int largeBytesPerSecond) {
        long queuedBytesMax = Math.max(2L * requestBytesMax, queueBytes(messageBytes));
        return new ProposalLimits(
                requestBytesMax,
                1000,
                1 << 20,
                4,
                queuedCommandsMax,
                queuedBytesMax,
                largeBytesPerSecond,
                timeoutMillis);
    }

    /** The size of the commands that may wait, for so much memory for requests and responses. */
    public static long queueBytes(long messageBytes) {
        return Math.min(64L << 20, messageBytes / 2);
    }
}
