package io.metastore.tests.backup;

import static io.metastore.tests.client.Requests.delete;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Setup;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MetaStore converts the data directory of a real etcd that was killed under load. */
@OnCluster(members = 1, products = Product.ETCD)
@Tag("with-etcd")
final class EtcdDirectoryIT {
    private static final int WRITERS = 8;
    private static final int WRITES = 2_000;
    private static final Duration WRITING_MAX = Duration.ofSeconds(60);

    private final Launcher etcd;

    EtcdDirectoryIT(Launcher etcd) {
        this.etcd = etcd;
    }

    @Test
    void metastore_holds_the_same_as_the_etcd_that_starts_again() throws InterruptedException {
        Cluster source = etcd.start();
        long lease = source.client().lease().leaseGrant(grant(3_600)).getID();
        long acknowledged = killAtWork(source, lease);

        Setup setup = new Setup(Product.METASTORE, Storage.MEMORY, 1);
        try (Launcher launcher = new Launcher(setup, "EtcdDirectoryIT-" + setup.directory())) {
            Cluster restored = launcher.prepare();
            restored.member(0).restore(source.member(0).dataDir());
            restored.start();
            source.start();
            Client expected = source.client();
            Client actual = restored.client();
            long last = expected.revision();
            assertThat(last).isGreaterThanOrEqualTo(acknowledged);
            assertThat(actual.revision()).isEqualTo(last);
            assertThat(Dump.hash(actual, last)).isEqualTo(Dump.hash(expected, last));
            assertThat(Dump.keys(actual, last)).isEqualTo(Dump.keys(expected, last));
            assertThat(Dump.leases(actual)).isEqualTo(Dump.leases(expected)).containsExactly(lease);
        }
        source.close();
    }

    /** Writes from many clients until the member is killed; returns the last revision they saw. */
    private static long killAtWork(Cluster source, long lease) throws InterruptedException {
        var newest = new AtomicLong();
        List<Thread> writers = new ArrayList<>();
        for (int writer = 0; writer < WRITERS; writer++) {
            String key = "writer/" + writer + "/";
            writers.add(new Thread(() -> write(source.client(), key, lease, newest)));
        }
        writers.forEach(Thread::start);
        Await.until("writes", WRITING_MAX, () -> newest.get() > WRITES);
        source.members().forEach(Member::kill);
        for (Thread writer : writers) {
            writer.join();
        }
        return newest.get();
    }

    private static void write(Client client, String prefix, long lease, AtomicLong newest) {
        try {
            for (int i = 0; ; i++) {
                String key = prefix + i % 50;
                long revision =
                        i % 7 == 0
                                ? client.kv().deleteRange(delete(key)).getHeader().getRevision()
                                : client.kv()
                                        .put(put(key, "v" + i, i % 3 == 0 ? lease : 0))
                                        .getHeader()
                                        .getRevision();
                newest.accumulateAndGet(revision, Math::max);
            }
        } catch (StatusRuntimeException killed) {
            // The outcome of this write is unknown.
        }
    }
}
