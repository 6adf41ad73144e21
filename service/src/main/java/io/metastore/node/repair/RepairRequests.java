package io.metastore.node.repair;

import io.metastore.level.ThisProgram;
import io.metastore.member.Identity;
import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.disk.DiskSpace;
import io.metastore.peer.RepairRequest;

/** What a damaged member tells the leader about itself. */
public final class RepairRequests {
    private RepairRequests() {}

    /** Looks at the disk and counts the files, which may take a while. */
    public static RepairRequest of(Identity member, DiskSpace disk, DirectoryFigures files) {
        disk.refresh();
        files.refresh();
        return RepairRequest.newBuilder()
                .setClusterId(member.clusterId())
                .setMemberId(member.memberId())
                .setProgram(ThisProgram.describe())
                .setFreeBytes(disk.freeBytes() - disk.reserveBytes())
                .setUsedBytes(
                        files.log().bytes() + files.snapshots().bytes() + files.state().bytes())
                .build();
    }
}
