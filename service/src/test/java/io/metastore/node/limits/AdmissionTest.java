package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.DiskSpace.Level;
import io.metastore.node.disk.LeaderDiskStatus;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class AdmissionTest {
    private static final long MB = 1 << 20;

    private long usableBytes = 1000 * MB;
    private long nanos;

    @Test
    void little_room_refuses_what_adds_and_none_everything() {
        DiskSpace disk = disk(100 * MB);
        Admission admission = admission(disk, new LeaderDiskStatus(() -> nanos));

        levelAt(disk, 99 * MB);
        assertRefused(admission, 1);
        assertThat(carryOut(admission, 0)).isCompleted();
        levelAt(disk, 1 * MB);
        assertRefused(admission, 0);
        levelAt(disk, 200 * MB);
        assertThat(carryOut(admission, 1)).isCompleted();
    }

    @Test
    void what_the_leader_has_no_room_for_is_refused_for_a_while() {
        LeaderDiskStatus leader = new LeaderDiskStatus(() -> nanos);
        Admission admission = admission(disk(100 * MB), leader);

        leader.reported(Level.LOW);
        assertRefused(admission, 1);
        assertThat(carryOut(admission, 0)).isCompleted();
        leader.reported(Level.EXHAUSTED);
        assertRefused(admission, 0);

        nanos += LeaderDiskStatus.VALID_MILLIS * 1_000_000;
        assertThat(carryOut(admission, 1)).isCompleted();
    }

    @Test
    void a_leader_with_room_again_is_believed_at_once() {
        LeaderDiskStatus leader = new LeaderDiskStatus(() -> nanos);
        leader.reported(Level.EXHAUSTED);

        leader.reported(Level.ENOUGH);

        assertThat(carryOut(admission(disk(MB), leader), 1)).isCompleted();
    }

    private DiskSpace disk(long reserveBytes) {
        return new DiskSpace(() -> usableBytes, 1000 * MB, OptionalLong.of(reserveBytes));
    }

    private Level levelAt(DiskSpace disk, long bytes) {
        usableBytes = bytes;
        disk.refresh();
        return disk.level();
    }

    private static Admission admission(DiskSpace disk, LeaderDiskStatus leader) {
        return FakeSpace.admission(new ReplicaFixture(1), disk, leader);
    }

    private static void assertRefused(Admission admission, long costBytes) {
        assertThatThrownBy(() -> carryOut(admission, costBytes).join())
                .cause()
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        e -> assertThat(e.error()).isEqualTo(EtcdError.NO_SPACE));
    }

    private static CompletableFuture<String> carryOut(Admission admission, long costBytes) {
        return admission
                .admit(costBytes, Runnable::run)
                .thenApply(admitted -> "done")
                .toCompletableFuture();
    }
}
