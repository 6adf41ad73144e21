package io.metastore.node.membership;

import io.metastore.api.admin.VersionResponse;
import io.metastore.peer.DiskRoom;
import io.metastore.peer.ProgressResponse;
import java.util.List;

/**
 * What a member says about itself.
 *
 * @param version the version of etcd that it implements
 * @param ownVersion its program and the level that it has applied
 * @param entriesBehind committed entries that it has yet to apply
 * @param dataBytes the size of its data
 * @param dataBytesInUse the part of it that defragmentation would keep
 * @param roundTripNanos how long its response took; 0 for this member
 * @param leaderPriority its {@code --leader-priority}
 * @param troubles why it cannot do its work; empty if it can
 * @param shortOfSpace whether its disk is almost full
 * @param onlyLacksSpace whether that is its only trouble
 */
public record MemberReport(
        String version,
        VersionResponse ownVersion,
        long entriesBehind,
        long dataBytes,
        long dataBytesInUse,
        long roundTripNanos,
        int leaderPriority,
        List<String> troubles,
        boolean shortOfSpace,
        boolean onlyLacksSpace) {
    static MemberReport of(ProgressResponse progress, long committedIndex, long roundTripNanos) {
        return new MemberReport(
                progress.getVersion(),
                progress.getOwnVersion(),
                Math.max(0, committedIndex - progress.getAppliedIndex()),
                progress.getDataBytes(),
                progress.getDataBytesInUse(),
                roundTripNanos,
                progress.getLeaderPriority(),
                progress.getTroublesList(),
                roomOf(progress) != DiskRoom.SUFFICIENT,
                progress.getOnlyLacksSpace());
    }

    /** A value that this version does not know is less than sufficient. */
    static DiskRoom roomOf(ProgressResponse progress) {
        DiskRoom told = progress.getDiskRoom();
        return told == DiskRoom.UNRECOGNIZED ? DiskRoom.SHORT : told;
    }
}
