package io.metastore.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AttachmentWalkTest {
    private final MemoryEngine engine = new MemoryEngine();
    private final LeaseStore leases = new LeaseStore(engine);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 100})
    void walks_that_stop_see_each_key_once(int rowsMax) {
        grant(1, "b", "a");
        grant(2);
        grant(-1, "c");

        List<String> seen = new ArrayList<>();
        @Nullable ByteString place = ByteString.EMPTY;
        while (place != null) {
            try (AttachmentWalk walk = new AttachmentWalk(engine, place, rowsMax)) {
                while (walk.next()) {
                    seen.add(walk.lease() + " " + walk.key().toStringUtf8());
                }
                place = walk.stoppedAt();
            }
        }

        assertThat(seen).containsExactly("1 a", "1 b", "-1 c");
    }

    private void grant(long id, String... keys) {
        try (WriteBatch batch = engine.begin()) {
            LeaseWriter writer = leases.write(batch);
            writer.grant(id, 10);
            for (String key : keys) {
                writer.attach(id, ByteString.copyFromUtf8(key).toByteArray());
            }
            batch.commit();
        }
    }
}
