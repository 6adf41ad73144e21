package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.command.Command;
import io.metastore.command.ModeChange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InterruptedBumpTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void the_next_start_finishes_a_bump_from_any_step(int steps) throws Exception {
        try (var member = new SoloMember()) {
            Node node = member.node();
            var promotion = ChangeModeRequest.newBuilder().setAction(Action.FORCE_PROMOTE);
            List.of(
                            yieldTo("(raising its revision)"),
                            promotion,
                            yieldTo("(has raised its revision)"))
                    .subList(0, steps)
                    .forEach(step -> change(node, step));

            finish(node);

            assertThat(node.tenant().revision()).isEqualTo(2_000_000_000L);
            assertThat(node.tenant().compactRevision()).isEqualTo(2_000_000_000L);
            assertThat(state(node).toBuilder().clearEpoch().build())
                    .isEqualTo(StandbyState.getDefaultInstance());
        }
    }

    @Test
    void a_plain_start_and_a_standby_keep_their_revision() throws Exception {
        try (var member = new SoloMember()) {
            Node node = member.node();
            finish(node);
            change(node, yieldTo("https://primary:2379"));

            finish(node);

            assertThat(node.tenant().revision()).isOne();
            assertThat(state(node).getPrimary()).isEqualTo("https://primary:2379");
        }
    }

    private static void finish(Node node) {
        new InterruptedBump(node.proposals(), node.parts().environment())
                .finish(node.tenants().all())
                .toCompletableFuture()
                .join();
    }

    private static ChangeModeRequest.Builder yieldTo(String primary) {
        return ChangeModeRequest.newBuilder().setAction(Action.YIELD).setPrimary(primary);
    }

    private static void change(Node node, ChangeModeRequest.Builder request) {
        long epoch = state(node).getEpoch();
        var change =
                ModeChange.newBuilder()
                        .setRequest(request.setExpectedEpoch(epoch))
                        .setEpoch(epoch + 1);
        node.proposals()
                .submitOwn(Command.newBuilder().setModeChange(change), Runnable::run)
                .toCompletableFuture()
                .join();
    }

    private static StandbyState state(Node node) {
        return node.tenant().stores.standby().committed();
    }
}
