package io.metastore.node.admission;

/**
 * How much of this member the requests of clients may occupy.
 *
 * @param lockWaitersMax calls that wait for a lock or an election; further ones are rejected
 * @param waitingReadsMax reads that wait until this member is up to date; further ones are rejected
 * @param waitingSearchesMax requests for lists and searches that wait for a thread; further ones
 *     are rejected
 * @param backupsMax backups that are sent at the same time; further ones are rejected
 * @param stallMillisMax how long a client may make no progress while others wait for its memory
 * @param leasesMax leases in the cluster; further ones are rejected, unless it is 0
 */
public record RequestLimits(
        int lockWaitersMax,
        int waitingReadsMax,
        int waitingSearchesMax,
        int backupsMax,
        long stallMillisMax,
        int leasesMax) {}
