package io.metastore.node.limits;

import io.metastore.node.ReplicaFixture;
import io.metastore.node.alarms.Alarms;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;

/** A store whose size the test sets. */
public final class FakeSpace implements Quota.Space {
    static final long MEMBER_ID = 7;
    static final long TIMEOUT_MILLIS = 7000;

    long limitBytes = -1;
    long usedBytes;
    boolean compacting;

    /** Only the disks can refuse a write. */
    public static Admission admission(
            ReplicaFixture member, DiskSpace disk, LeaderDiskStatus leader) {
        Quota none = new FakeSpace().quota(member);
        return new Admission(member.stores, none, none, disk, leader);
    }

    Quota quota(ReplicaFixture member) {
        var alarms = new Alarms(member.alarms, member.proposals, Runnable::run, MEMBER_ID);
        return new Quota(
                this,
                member.stores,
                alarms,
                member.reads(TIMEOUT_MILLIS),
                member.timer.scheduler(),
                TIMEOUT_MILLIS);
    }

    @Override
    public long limitBytes() {
        return limitBytes;
    }

    @Override
    public long usedBytes() {
        return usedBytes;
    }

    @Override
    public boolean isAtMost(long bytes) {
        return usedBytes <= bytes;
    }

    @Override
    public void refresh() {}

    @Override
    public boolean hurryCompactions() {
        return compacting;
    }

    @Override
    public boolean removeSpareData() {
        return false;
    }
}
