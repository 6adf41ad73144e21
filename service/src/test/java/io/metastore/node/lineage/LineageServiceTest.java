package io.metastore.node.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.node.state.Stores;
import io.metastore.peer.LineageRecord;
import io.metastore.raft.Lineage;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LineageServiceTest {
    private static final HistoryInfo RESTORED =
            HistoryInfo.newBuilder().setId(8).setSource("tenants: 5").build();

    private static HistoryInfo seenBy(long tenantLife) {
        var engine = new MemoryEngine();
        Stores stores =
                Stores.of(
                        new StateStorage(
                                engine,
                                SnapshotFileFormat.writer(engine),
                                true,
                                new SnapshotFormats(List.of())));
        return new LineageService(null, null, stores, () -> tenantLife)
                .info(new Lineage(LineageRecord.newBuilder().setHistory(RESTORED).build()));
    }

    @Test
    void each_life_of_a_tenant_has_its_own_id_and_learns_nothing_of_others() {
        assertThat(seenBy(0)).isEqualTo(RESTORED);
        assertThat(seenBy(1).getId()).isNotIn(RESTORED.getId(), seenBy(2).getId());
        assertThat(seenBy(1).getSource()).isEmpty();
    }
}
