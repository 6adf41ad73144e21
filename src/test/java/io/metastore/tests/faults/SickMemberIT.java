package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.healthpb.HealthCheckRequest;
import io.metastore.api.healthpb.HealthCheckResponse.ServingStatus;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.LoopDisk;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader half works. The promised time is that for the default election timeout, so a counter
 * must show that the leader itself has made room for another.
 */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("sick-member")
@Isolated
final class SickMemberIT {
    private static final Duration RECOVERY_MAX = Duration.ofSeconds(5);
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);
    private static final Duration ATTEMPT = Duration.ofMillis(500);
    private static final String HANDOVERS = "metastore_leader_trouble_handovers_total";

    private final Cluster cluster;
    private final List<LoopDisk> disks;

    /** A fault that lasts until it is closed. */
    private interface Fault extends AutoCloseable {
        @Override
        void close();
    }

    private interface Sickness {
        Fault begin(Member member);
    }

    /** Each member has its data and a file of its log on a disk of its own. */
    SickMemberIT(Launcher launcher) {
        cluster = launcher.prepareOnceInNetwork();
        disks = launcher.disks();
        if (disks.isEmpty()) {
            for (Member member : cluster.members()) {
                Path disk = launcher.newDisk(1024).path();
                member.start(
                        "--data-dir",
                        disk.resolve("data").toString(),
                        "--log-outputs",
                        "stderr," + disk.resolve("member.log"));
            }
            cluster.start();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_disk_of_the_leader_hangs(int number) {
        Member sick = cluster.member(number);
        LoopDisk disk = disks.get(number);
        Sickness frozen =
                member -> {
                    disk.freeze();
                    return disk::thaw;
                };

        check(
                sick,
                frozen,
                "its disk has not finished a write for",
                () -> {
                    assertThat(new Http(sick).get("/metrics").body())
                            .containsPattern("metastore_member_trouble\\{cause=\"disk\",?} 1");
                    assertThat(new Http(cluster.member(2)).get("/api/v1/members").body())
                            .contains("\"troubles\":[\"its disk");
                    assertThat(
                                    sick.client()
                                            .health()
                                            .check(HealthCheckRequest.getDefaultInstance())
                                            .getStatus())
                            .isEqualTo(ServingStatus.NOT_SERVING);
                    assertThatThrownBy(() -> sick.client().requiringLeader().status())
                            .hasMessageContaining("no leader");
                });
    }

    @Test
    void the_disk_of_the_leader_crawls() {
        LoopDisk disk = disks.get(2);
        Sickness crawling =
                member ->
                        alternate(disk::freeze, Duration.ofMillis(900), disk::thaw, Duration.ZERO);

        check(cluster.member(2), crawling, "its disk", () -> {});
    }

    @Test
    void the_others_cannot_connect_to_the_leader() {
        Sickness unreachable =
                member -> {
                    cluster.network().dropConnectionsTo(member);
                    return cluster.network()::heal;
                };

        check(
                cluster.member(0),
                unreachable,
                "the others get no response at its peer URL",
                () -> {});
    }

    @Test
    void the_leader_is_paused_again_and_again() {
        // Longer pauses would let the others elect a leader, as if this one had died.
        Sickness paused =
                member ->
                        alternate(
                                member::pause,
                                Duration.ofMillis(500),
                                member::resume,
                                Duration.ofMillis(200));

        check(cluster.member(1), paused, "its process is paused again and again", () -> {});
    }

    /**
     * @param meanwhile further checks while the member is sick and no longer leads
     */
    private void check(Member sick, Sickness sickness, String reason, Runnable meanwhile) {
        Await.once(
                "it steps aside, and the others serve without it within " + RECOVERY_MAX,
                () -> {
                    makeLeader(sick);
                    List<Member> others = cluster.followers();
                    long sickId = sick.client().memberId();
                    double handovers = new Http(sick).metric(HANDOVERS);
                    Duration took;
                    try (Fault fault = sickness.begin(sick)) {
                        long start = System.nanoTime();
                        Await.until("another leader", WAIT_MAX, () -> serveWithout(sickId, others));
                        took = Duration.ofNanos(System.nanoTime() - start);
                        Await.until(
                                "it is not ready, because " + reason,
                                WAIT_MAX,
                                () -> serveWithout(sickId, others) && isNotReady(sick, reason));
                        assertThat(sick.client().status().getErrorsList())
                                .anyMatch(error -> error.startsWith("not ready: "));
                        meanwhile.run();
                    }
                    System.out.printf(
                            "%s: the others served after %d ms%n", reason, took.toMillis());
                    Await.answer(() -> sick.client().kv().put(put("sick", "well again")));
                    return took.compareTo(RECOVERY_MAX) <= 0
                            && new Http(sick).metric(HANDOVERS) > handovers;
                });
    }

    private void makeLeader(Member member) {
        Await.until(
                "all are ready",
                WAIT_MAX,
                () ->
                        cluster.members().stream()
                                .allMatch(one -> new Http(one).get("/readyz").statusCode() == 200));
        var move = MoveLeaderRequest.newBuilder().setTargetID(member.client().memberId()).build();
        Await.until(
                member.name() + " leads",
                WAIT_MAX,
                () -> {
                    try {
                        var unused = cluster.leader().client().maintenance().moveLeader(move);
                    } catch (StatusRuntimeException leaderHasChanged) {
                        return false;
                    }
                    return cluster.leader() == member;
                });
    }

    private static boolean serveWithout(long sickId, List<Member> others) {
        return others.stream().allMatch(other -> other.client().isWritten(ATTEMPT, "sick", "v"))
                && others.stream().noneMatch(other -> other.client().leaderId() == sickId);
    }

    private static boolean isNotReady(Member member, String reason) {
        HttpResponse<String> ready = new Http(member).get("/readyz");
        return ready.statusCode() == 503 && ready.body().contains("[-]progress failed: " + reason);
    }

    private static Fault alternate(Runnable stop, Duration stopped, Runnable go, Duration going) {
        var ended = new AtomicBoolean();
        CompletableFuture<Void> done =
                CompletableFuture.runAsync(
                        () -> {
                            while (!ended.get()) {
                                stop.run();
                                Await.pause(stopped);
                                go.run();
                                Await.pause(going);
                            }
                        });
        return () -> {
            ended.set(true);
            done.join();
        };
    }
}
