package io.metastore.tests.releases;

import static io.metastore.tests.client.Requests.delete;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.faults.SnapshotFolder;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets a released program write each {@link RecordedCluster} that is missing. Only {@code
 * src/test/tools/record.sh} runs this class.
 */
@Tag("release")
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MEMORY)
final class ClusterRecorder {
    private static final Duration STEP_MAX = Duration.ofSeconds(30);

    /** More entries than a round has. */
    private static final int SNAPSHOT_ENTRIES = 200;

    private final Launcher launcher;
    private final Path releases = Path.of(System.getProperty("e2e.release")).getParent();

    ClusterRecorder(Launcher launcher) {
        this.launcher = launcher;
    }

    static Stream<RecordedCluster> missing() throws IOException {
        List<String> commits = List.of(System.getProperty("e2e.commit").split(",", -1));
        return RecordedCluster.all().stream()
                .filter(one -> commits.contains(one.last().commit()))
                .filter(one -> !Files.exists(one.archive()));
    }

    @ParameterizedTest
    @MethodSource("missing")
    void record(RecordedCluster recorded) throws IOException {
        try (RecordedPorts ports = recorded.reservePorts()) {
            Cluster cluster =
                    launcher.steady()
                            .prepareAt(
                                    ports.ofMembers(),
                                    "--storage",
                                    recorded.engine(),
                                    "--snapshot-count",
                                    Integer.toString(SNAPSHOT_ENTRIES));
            start(cluster, recorded.founder());
            writeSnapshots(cluster, recorded.founder());
            if (!recorded.last().equals(recorded.founder())) {
                cluster.members().forEach(Member::stop);
                start(cluster, recorded.last());
                takeSnapshots(cluster);
            }
            writeLogs(cluster, recorded);
        }
    }

    private void start(Cluster cluster, Recording release) {
        System.setProperty("e2e.release", releases.resolve("release-" + release).toString());
        cluster.members().forEach(Member::startRelease);
        cluster.members().forEach(Member::awaitReady);
    }

    private static void writeSnapshots(Cluster cluster, Recording founder) {
        Member leader = cluster.leader();
        Await.until(
                "the level of the release",
                STEP_MAX,
                () -> Contents.level(leader.client()) >= founder.level());
        if (founder.hasUsers()) {
            Users.enable(leader.client());
            String token = Users.token(leader.client(), Users.ROOT);
            cluster.members().forEach(member -> member.signIn(token));
        }
        Sample.write(leader.client(), 0, founder);
        if (founder.hasTenants()) {
            addTenant(leader.client(), TenantSample.ACME, 32 << 20);
            Sample.writeInTenant(leader.client(), TenantSample.ACME, 0);
        }
        // The log keeps the entries since the snapshot before the last one.
        takeSnapshots(cluster);
        takeSnapshots(cluster);
    }

    private static void takeSnapshots(Cluster cluster) {
        Client leader = cluster.leader().client();
        long index = leader.status().getRaftIndex();
        for (Member member : cluster.members()) {
            Await.until(
                    "a snapshot of " + member,
                    STEP_MAX,
                    () -> {
                        leader.kv().deleteRange(delete("absent"));
                        return new SnapshotFolder(member).newestIndex() > index;
                    });
        }
    }

    private void writeLogs(Cluster cluster, RecordedCluster recorded) throws IOException {
        Member leader = cluster.leader();
        Member follower = cluster.followers().get(0);
        Member behind = cluster.followers().get(1);
        behind.stop();
        long before = leader.client().status().getRaftIndex();
        writeSecondRound(leader.client(), recorded);
        Path directory = launcher.newDirectory();
        List<String> contents = Contents.of(leader.client(), recorded.founder());
        assertThat(Contents.of(follower.client(), recorded.founder())).isEqualTo(contents);
        assertThat(Contents.level(leader.client())).isEqualTo(recorded.founder().level());
        assertThat(new SnapshotFolder(leader).newestIndex()).isBetween(1L, before);

        follower.pause();
        assertThat(
                        leader.client()
                                .isWritten(
                                        Duration.ofSeconds(1), RecordedCluster.UNACKNOWLEDGED, "v"))
                .isFalse();
        Await.until("the leader has logged the write", STEP_MAX, () -> hasTail(leader));
        leader.kill();
        follower.kill();
        assertThat(hasTail(follower)).isFalse();

        List<Member> byRole = List.of(leader, follower, behind);
        for (Member member : byRole) {
            Recorder.removeTraces(member.dataDir());
            Files.move(member.dataDir(), directory.resolve(member.name()));
        }
        Files.write(
                directory.resolve(RecordedCluster.ROLES),
                byRole.stream().map(Member::name).toList());
        Files.write(directory.resolve(RecordedCluster.CONTENTS), contents);
        Zip.pack(directory, recorded.archive());
    }

    private static void writeSecondRound(Client root, RecordedCluster recorded) {
        Sample.write(root, 1, recorded.founder());
        if (recorded.founder().hasTenants()) {
            Sample.writeInTenant(root, TenantSample.ACME, 1);
            addTenant(root, TenantSample.SHOP, 16 << 20);
            Sample.writeInTenant(root, TenantSample.SHOP, 1);
        }
        if (recorded.hasTightTenant()) {
            addTenant(root, RecordedCluster.TIGHT, 1 << 20);
            Client tight = root.inTenant(RecordedCluster.TIGHT);
            Sample.writeInTenant(root, RecordedCluster.TIGHT, 1);
            for (int i = 0; i < 20; i++) {
                tight.kv().put(put("long/" + i + "k".repeat(40_000), "v"));
            }
        }
    }

    private static void addTenant(Client root, String name, long quotaBytes) {
        var request = Tenants.request(name).setRootPassword(Users.password(Users.ROOT));
        // Automatic compaction would remove the recorded history.
        request.getSettingsBuilder()
                .getLimitsBuilder()
                .setQuotaBytes(quotaBytes)
                .setRetentionSeconds(0);
        new Tenants(root).add(request);
    }

    private static boolean hasTail(Member member) {
        try (Stream<Path> files = Files.list(member.dataDir().resolve("member/log"))) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1)
                        .contains(RecordedCluster.UNACKNOWLEDGED)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
