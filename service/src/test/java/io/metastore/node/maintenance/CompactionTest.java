package io.metastore.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.metrics.Meters;
import io.metastore.mvcc.MvccStore;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeExecutors;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

final class CompactionTest {
    private final ReplicaFixture member = new ReplicaFixture(1);
    private static final AutoCompactionSettings NEVER =
            new AutoCompactionSettings(AutoCompactionSettings.Mode.REVISION, 0);

    private final CountDownLatch reading = new CountDownLatch(1);
    private final CountDownLatch mayGoOn = new CountDownLatch(1);

    /** A compaction of many versions first hashes them, which takes minutes in a large store. */
    @Test
    void the_disk_is_watched_while_a_compaction_takes_long() throws InterruptedException {
        member.carryOut(ReplicaFixture.put("k", 0));
        member.carryOut(ReplicaFixture.put("k", 0));
        member.carryOut(
                Command.newBuilder()
                        .setCompaction(CompactionRequest.newBuilder().setRevision(3))
                        .build());
        CountDownLatch looks = new CountDownLatch(3);
        NodeEnvironment environment = realThreads();
        try (NodeExecutors threads = environment.executors()) {
            Compaction compaction =
                    new Compaction(
                            new CompactionSettings(100, 1, NEVER),
                            new MvccStore(slowEngine()),
                            member.leadership::isSelf,
                            member.proposals,
                            environment);
            compaction.wake();
            reading.await();

            environment.background().every(1, looks::countDown);

            assertThat(looks.await(120, TimeUnit.SECONDS)).isTrue();
            assertThat(compaction.isRunning()).isTrue();
            mayGoOn.countDown();
        }
    }

    private Engine slowEngine() {
        return (Engine)
                Proxy.newProxyInstance(
                        Engine.class.getClassLoader(),
                        new Class<?>[] {Engine.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("snapshot")) {
                                reading.countDown();
                                mayGoOn.await();
                            }
                            try {
                                return method.invoke(member.engine, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private NodeEnvironment realThreads() {
        LongConsumer ignored = nanos -> {};
        return NodeEnvironment.ofThisMachine(256, Meters.NONE, new TestEnvironment(member.timer));
    }
}
