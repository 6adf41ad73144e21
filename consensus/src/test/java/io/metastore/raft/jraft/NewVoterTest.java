package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import io.metastore.Eventually;
import io.metastore.raft.GroupChange;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The library here notices only with the answer to a second entry that a voter has caught up. */
final class NewVoterTest {
    private final AtomicReference<@Nullable Closure> change = new AtomicReference<>();
    private final AtomicInteger entries = new AtomicInteger();

    @Test
    void empty_entries_are_appended_until_a_new_voter_has_caught_up() throws InterruptedException {
        var changes = new GroupChanges(library(), Runnable::run, 1);

        Eventually.get(changes.change(new GroupChange(GroupChange.Kind.ADD_VOTER, 2)));

        int written = entries.get();
        Thread.sleep(20);
        assertThat(written).isBetween(2, 3);
        assertThat(entries.get()).isEqualTo(written);
    }

    private Node library() {
        return (Node)
                Proxy.newProxyInstance(
                        Node.class.getClassLoader(),
                        new Class<?>[] {Node.class},
                        (proxy, method, arguments) -> {
                            switch (method.getName()) {
                                case "isLeader" -> {
                                    return true;
                                }
                                case "addPeer" -> change.set((Closure) arguments[1]);
                                case "apply" -> apply((Task) arguments[0]);
                                default -> throw new AssertionError(method);
                            }
                            return null;
                        });
    }

    private void apply(Task task) {
        assertThat(task.getData().hasRemaining()).isFalse();
        Closure waiting = change.get();
        if (entries.incrementAndGet() == 2 && waiting != null) {
            waiting.run(Status.OK());
        }
    }
}
