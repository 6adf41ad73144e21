package io.metastore.verification;

/** The data of this member differs from that of other members, so it must not serve requests. */
public final class InconsistentDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean outvoted;

    InconsistentDataException(long memberId, Inconsistency finding) {
        super(
                "member %s found data inconsistency with peers: %s. Stop it, set its data directory aside and let it start from a copy of another member's data. With --auto-repair, it does that by itself if a majority agrees"
                        .formatted(Long.toHexString(memberId), finding.text()));
        outvoted = finding.guilty().contains(memberId);
    }

    /** Whether a majority has other data. Otherwise it is unclear which member is wrong. */
    public boolean isOutvoted() {
        return outvoted;
    }
}
