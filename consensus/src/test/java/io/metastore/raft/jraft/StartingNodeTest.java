package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.metastore.raft.NotLeaderException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Other members call as soon as the port is open, which is before the library has started. */
final class StartingNodeTest {
    @Test
    void a_question_for_the_configuration_is_refused_at_once() {
        var changes = new GroupChanges(new GuardedNode("group", new PeerId()), Runnable::run, 1);

        assertThat(changes.committed().toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(NotLeaderException.class);
    }
}
