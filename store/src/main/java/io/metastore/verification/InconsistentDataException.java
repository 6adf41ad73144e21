package io.metastore.verification;

/** The data of this member differs from that of other members, so it must not serve requests. */
public final class InconsistentDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean outvoted;

    InconsistentDataException(long memberId, Inconsistency finding) {
        super(
                "member %s found data inconsistency with peers: %s. If the others have the right data, remove it from the cluster, set its data directory aside, and add it again (docs/running/members.md). With --auto-repair, it does that by itself if a majority agrees"
                        .formatted(Long.toHexString(memberId), finding.text()));
        outvoted = finding.guilty().contains(memberId);
    }

    /** Whether a majority has other data. Otherwise it is unclear which member is wrong. */
    public boolean isOutvoted() {
        return outvoted;
    }
}
