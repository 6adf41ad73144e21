package io.metastore.tests.backup;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.timeToLive;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Setup;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.junit.OnCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Saves a snapshot of a real etcd with etcdctl, and restores it to etcd with etcdutl and to
 * MetaStore with its own tool. Both must return the same responses. Then saves MetaStore with
 * etcdctl and restores it to etcd.
 */
@OnCluster(members = 1, products = Product.ETCD)
@Tag("with-etcd")
final class EtcdBackupIT {
    private static final long SEED = Long.getLong("e2e.seed", System.nanoTime());
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

    private final Launcher etcd;

    EtcdBackupIT(Launcher etcd) {
        this.etcd = etcd;
        System.out.println("EtcdBackupIT: -De2e.seed=" + SEED);
    }

    private static Stream<Setup> setups() {
        return Stream.of(
                        new Setup(Product.METASTORE, Storage.MEMORY, 1),
                        new Setup(Product.METASTORE, Storage.ROCKSDB, 1),
                        new Setup(Product.METASTORE, Storage.MIXED, 3))
                .filter(setup -> setup.storage().isSelected());
    }

    private Path save(Member member, String name) {
        Path file = etcd.newDirectory().resolve(name);
        Tool.ETCDCTL.run(
                List.of("--endpoints", member.clientUrl(), "snapshot", "save", file.toString()));
        Tool.ETCDUTL.run(List.of("snapshot", "status", file.toString()));
        return file;
    }

    private static Cluster restored(Launcher launcher, Path snapshot, String... flags) {
        Cluster cluster = launcher.prepare();
        cluster.members().forEach(member -> member.restore(snapshot, flags));
        cluster.start();
        return cluster;
    }

    private static Launcher launcher(Setup setup) {
        return new Launcher(setup, "EtcdBackupIT-" + setup.directory()).steady();
    }

    @Test
    void a_backup_of_etcd_lives_on_in_metastore_and_goes_back() {
        Cluster source = etcd.start();
        Past past = Past.make(source.client(), new Random(SEED));
        Path backup = save(source.member(0), "etcd.db");
        Cluster reference = restored(etcd, backup);
        Answers expected = Answers.of(reference.client(), past);
        setups().forEach(setup -> checkAndReturn(setup, backup, past, expected));
        source.close();
        reference.close();
    }

    private void checkAndReturn(Setup setup, Path backup, Past past, Answers expected) {
        try (Launcher launcher = launcher(setup)) {
            Cluster cluster = restored(launcher, backup, "--bump-revision=0");
            for (Member member : cluster.members()) {
                assertSame(member, Answers.of(member.client(), past), expected);
            }
            Cluster back = restored(etcd, save(cluster.member(0), "metastore.db"));
            assertSame(back.member(0), Answers.of(back.client(), past), expected);
            assertUsers(back.client());
            Stream.of(cluster, back).forEach(one -> goesOn(one.client(), past, expected.alarms()));
            back.close();
        }
    }

    private static void assertSame(Member member, Answers actual, Answers expected) {
        assertThat(actual.leases()).as("leases of %s", member).isEqualTo(expected.leases());
        assertThat(actual.alarms()).as("alarms of %s", member).isEqualTo(expected.alarms());
        assertThat(actual.events()).as("events of %s", member).isEqualTo(expected.events());
        assertThat(actual.keys()).as("keys of %s", member).isEqualTo(expected.keys());
        assertThat(actual.hashes()).as("hashes of %s", member).isEqualTo(expected.hashes());
    }

    private static void assertUsers(Client client) {
        AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(client.channel());
        assertThat(
                        auth.userGet(AuthUserGetRequest.newBuilder().setName("ann").build())
                                .getRolesList())
                .containsExactly("reader");
        assertThat(
                        auth.roleGet(AuthRoleGetRequest.newBuilder().setRole("reader").build())
                                .getPermList())
                .singleElement()
                .satisfies(perm -> assertThat(perm.getKey().toStringUtf8()).isEqualTo("key/"));
    }

    /**
     * The backup contains the alarm too. Once it is cleared, writes continue after the last
     * revision.
     */
    private static void goesOn(Client client, Past past, List<AlarmMember> alarms) {
        assertThat(alarms).isNotEmpty();
        assertRefused(Code.RESOURCE_EXHAUSTED, NO_SPACE, () -> client.kv().put(put("after", "v")));
        for (AlarmMember alarm : alarms) {
            client.maintenance()
                    .alarm(
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmAction.DEACTIVATE)
                                    .setAlarm(alarm.getAlarm())
                                    .setMemberID(alarm.getMemberID())
                                    .build());
        }
        assertThat(client.kv().put(put("after", "v")).getHeader().getRevision())
                .isEqualTo(past.last() + 1);
    }

    @Test
    void etcd_restores_the_snapshot_of_a_tenant() {
        try (Launcher launcher = launcher(new Setup(Product.METASTORE, Storage.ROCKSDB, 1, true))) {
            Cluster source = launcher.start();
            Past past = Past.make(source.client(), new Random(SEED));
            Path file = etcd.newDirectory().resolve("tenant.db");
            String url = "http://127.0.0.1:" + source.member(0).clientPort();
            Tool.METASTORE.run(
                    List.of(
                            "snapshot",
                            "save",
                            file.toString(),
                            "--endpoints",
                            url,
                            "--tenant",
                            Cluster.TENANT));

            Cluster restored = restored(etcd, file);

            Answers expected = Answers.of(source.client(), past);
            assertSame(restored.member(0), Answers.of(restored.client(), past), expected);
            assertUsers(restored.client());
            goesOn(restored.client(), past, expected.alarms());
        }
    }

    @Test
    void etcd_renews_a_restored_lease_by_its_whole_time() {
        try (Launcher launcher = launcher(new Setup(Product.METASTORE, Storage.MEMORY, 1))) {
            Member source = launcher.start().member(0);
            long id = source.client().lease().leaseGrant(grant(600)).getID();
            Await.until(
                    "the lease has aged",
                    Duration.ofMinutes(1),
                    () -> source.client().lease().leaseTimeToLive(timeToLive(id)).getTTL() < 590);

            Cluster restored = restored(etcd, save(source, "lease.db"));
            Tool.ETCDCTL.run(
                    List.of(
                            "--endpoints=" + restored.member(0).clientUrl(),
                            "lease",
                            "keep-alive",
                            "--once",
                            Long.toHexString(id)));

            assertThat(restored.client().lease().leaseTimeToLive(timeToLive(id)).getTTL())
                    .isGreaterThan(592);
        }
    }

    @Test
    void a_bumped_restore_goes_on_at_the_same_revision_as_that_of_etcd() {
        Cluster source = etcd.start();
        source.client().kv().put(put("bump", "v"));
        source.client().kv().put(put("bump", "w"));
        Path backup = save(source.member(0), "bump.db");
        String[] flags = {"--bump-revision", "1000", "--mark-compacted"};
        Cluster reference = restored(etcd, backup, flags);
        long revision = reference.client().kv().put(put("next", "v")).getHeader().getRevision();
        Setup setup = new Setup(Product.METASTORE, Storage.MIXED, 1);
        try (Launcher launcher = launcher(setup)) {
            Client client = restored(launcher, backup, flags).client();
            assertThat(client.kv().put(put("next", "v")).getHeader().getRevision())
                    .isEqualTo(revision);
            assertThat(client.kv().range(get("bump")).getKvsList())
                    .isEqualTo(reference.client().kv().range(get("bump")).getKvsList());
            assertRefused(
                    Code.OUT_OF_RANGE,
                    "etcdserver: mvcc: required revision has been compacted",
                    () -> client.kv().range(get("bump", 3)));
        }
        source.close();
        reference.close();
    }
}
