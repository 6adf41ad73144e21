package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.command.DataOwner;
import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.EngineException;
import io.metastore.peer.RepairResponse;
import io.metastore.raft.CorruptLogException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class StoppedRepairTest {
    @Test
    void only_damage_of_its_own_files_leads_to_a_repair() {
        assertThat(isDamage(new CorruptLogException("checksum"), false)).isTrue();
        assertThat(isDamage(new EngineException("checksum", new IOException(), true), false))
                .isTrue();
        assertThat(isDamage(new CorruptSnapshotException("its own"), true)).isTrue();

        assertThat(isDamage(new CorruptSnapshotException("the leader's"), false)).isFalse();
        assertThat(isDamage(new EngineException("disk full", new IOException()), true)).isFalse();
        assertThat(isDamage(new IOException("address in use"), true)).isFalse();
    }

    @Test
    void the_successor_joins_and_does_not_force_a_new_cluster() {
        var replaced = RepairResponse.newBuilder().setSuccessorId(4).build();

        DataOwner owner =
                StoppedRepair.succession(DataOwner.getDefaultInstance(), replaced, true).getOwner();

        assertThat(owner.getMemberId()).isEqualTo(4);
        assertThat(owner.getJoined()).isTrue();
        assertThat(owner.getForcedNewCluster()).isTrue();
    }

    private static boolean isDamage(Exception cause, boolean atStart) {
        return StoppedRepair.isDamage(
                StoppedRepair.causes(null, new IllegalStateException(cause)), atStart);
    }
}
