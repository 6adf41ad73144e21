package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.LoopDisk;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two machines have a fault at once. The parameter {@code number} is that of the leader: member 0
 * has RocksDB, and member 1 the memory engine.
 */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("sick-member")
@Isolated
final class TwoFaultsIT {
    private static final Duration ATTEMPT = Duration.ofMillis(500);
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final Map<String, String> SMALL_HEAP = Map.of("_JAVA_OPTIONS", "-Xmx256m");

    /** Several timeouts of a write, after each of which its client repeats it. */
    private static final Duration LONG_STALL = Duration.ofSeconds(50);

    private final Launcher launcher;
    private final Cluster cluster;
    private final List<LoopDisk> disks = new ArrayList<>();

    TwoFaultsIT(Launcher launcher) {
        this.launcher = launcher;
        this.cluster = launcher.prepareInNetwork();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_stalled_leader_that_misses_a_follower_makes_room(int number) {
        start(Map.of());

        checkMakesRoom(
                number,
                Duration.ofSeconds(3),
                "v",
                () -> {
                    cluster.network().cutBothWays(cluster.member(number), cluster.member(2));
                    return cluster.network()::heal;
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_stalled_leader_whose_memory_fills_makes_room_beside_a_throttled_follower(int number) {
        start(SMALL_HEAP);
        Member slow = cluster.member(2);

        checkMakesRoom(
                number,
                Duration.ofSeconds(5),
                ".".repeat(256 << 10),
                () ->
                        Fault.alternate(
                                slow::pause,
                                Duration.ofMillis(200),
                                slow::resume,
                                Duration.ofMillis(300)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_stalled_leader_whose_memory_fills_makes_room_beside_one_that_is_short_of_space(
            int number) {
        start(SMALL_HEAP, "--disk-reserve-bytes", "" + (1200L << 20));

        checkMakesRoom(number, Duration.ofSeconds(3), ".".repeat(256 << 10), () -> () -> {});
    }

    /**
     * The leader's disk stalls beside another fault, and both followers write until it has left.
     */
    private void checkMakesRoom(
            int number, Duration pauseMax, String value, Supplier<Fault> second) {
        Member sick = cluster.member(number);
        List<Member> others = List.of(cluster.member(1 - number), cluster.member(2));
        long sickId = sick.client().memberId();
        Await.once(
                "writes pause for at most " + pauseMax,
                () -> {
                    Leaders.hand(cluster, sick);
                    Await.until("all write", WAIT_MAX, () -> allWrite(cluster.members(), "v"));
                    Duration longest = Duration.ZERO;
                    try (Fault other = second.get();
                            Fault frozen = freeze(number)) {
                        long end = System.nanoTime() + 2 * WAIT_MAX.toNanos();
                        boolean left;
                        do {
                            left = others.get(0).client().leaderId() != sickId;
                            long start = System.nanoTime();
                            Await.until(
                                    "the followers write", WAIT_MAX, () -> allWrite(others, value));
                            Duration pause = Duration.ofNanos(System.nanoTime() - start);
                            longest = pause.compareTo(longest) > 0 ? pause : longest;
                            assertThat(System.nanoTime()).as("the leader stays").isLessThan(end);
                        } while (!left);
                    }
                    System.out.printf("the longest pause was %d ms%n", longest.toMillis());
                    Await.answer(() -> sick.client().kv().put(put("sick", "well again")));
                    return longest.compareTo(pauseMax) <= 0;
                });
    }

    private static boolean allWrite(List<Member> members, String value) {
        return members.stream()
                .allMatch(member -> member.client().isWritten(ATTEMPT, "sick", value));
    }

    /**
     * @param stalled with the leader, or else beside a dead member
     */
    @ParameterizedTest
    @CsvSource({"0, true, 32, 1000000", "1, true, 32, 1000000", "1, false, 200, 100000"})
    void repeated_writes_do_not_pile_up_while_no_majority_syncs(
            int number, boolean stalled, int clients, int valueBytes) {
        start(SMALL_HEAP);
        Member leader = cluster.member(number);
        Member follower = cluster.member(1 - number);
        Leaders.appoint(cluster, leader);
        long term = leader.client().status().getRaftTerm();
        if (!stalled) {
            cluster.member(2).kill();
        }

        try (Fault one = freezeNoticeably(stalled ? 2 : 1 - number);
                Fault another = stalled ? freeze(number) : () -> {};
                Fault load = repeatWrites(List.of(leader, follower), clients, valueBytes)) {
            Await.pause(LONG_STALL);

            for (Member member : List.of(leader, follower)) {
                assertThat(member.isAlive()).as("%s runs", member).isTrue();
                assertThat(member.client().status().getLeader())
                        .isEqualTo(leader.client().memberId());
                assertThat(new Http(member).get("/readyz").statusCode()).isEqualTo(503);
            }
            assertThat(
                            new Http(leader)
                                    .metric("metastore_memory_ledger_bytes{use=\"uncommitted\"}"))
                    .isBetween(1.0, 20.0 * (1 << 20));
        }

        Await.answer(() -> follower.client().kv().put(put("sick", "well again")));
        assertThat(leader.client().kv().range(get("sick")).getHeader().getRaftTerm())
                .isEqualTo(term);
    }

    private static Fault repeatWrites(List<Member> members, int clients, int valueBytes) {
        var ended = new AtomicBoolean();
        String value = ".".repeat(valueBytes);
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        for (int each = 0; each < clients; each++) {
            Client client = members.get(each % members.size()).client();
            threads.execute(
                    () -> {
                        while (!ended.get()) {
                            client.isWritten(Duration.ofSeconds(10), "large", value);
                            Await.pause(Duration.ofMillis(100));
                        }
                    });
        }
        return () -> {
            ended.set(true);
            threads.shutdown();
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_member_that_has_just_come_back_is_not_removed_beside_a_dead_one(int number) {
        start(Map.of());
        Client asked = cluster.member(number).client();
        Member returning = cluster.member(1 - number);
        var ofReturning =
                MemberRemoveRequest.newBuilder().setID(returning.client().memberId()).build();
        var ofDead =
                MemberRemoveRequest.newBuilder()
                        .setID(cluster.member(2).client().memberId())
                        .build();
        cluster.member(2).kill();

        for (int round = 0; round < 4; round++) {
            returning.kill();
            start(1 - number, Map.of());
            Await.until("writes work", WAIT_MAX, () -> asked.isWritten(ATTEMPT, "sick", "v"));

            assertThatThrownBy(() -> asked.cluster().memberRemove(ofReturning))
                    .hasMessageContaining("unhealthy cluster");
        }

        assertThat(asked.cluster().memberRemove(ofDead).getMembersCount()).isEqualTo(2);
    }

    /** Starts each member on a disk of its own. The last one gets the flags. */
    private void start(Map<String, String> variables, String... flags) {
        for (int number = 0; number < 3; number++) {
            disks.add(launcher.newDisk(1024));
            start(number, variables, number == 2 ? flags : new String[0]);
        }
        cluster.start();
    }

    private void start(int number, Map<String, String> variables, String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        all.addAll(List.of("--data-dir", disks.get(number).path().resolve("data").toString()));
        cluster.member(number).start(variables, all.toArray(String[]::new));
    }

    /** The leader must not hand over while it still counts on this disk. */
    private Fault freezeNoticeably(int number) {
        Fault frozen = freeze(number);
        Member member = cluster.member(number);
        try {
            Await.until(
                    "it reports its disk",
                    WAIT_MAX,
                    () -> {
                        member.client().isWritten(ATTEMPT, "sick", "v");
                        return member.client().status().getErrorsCount() > 0;
                    });
        } catch (RuntimeException | AssertionError e) {
            frozen.close();
            throw e;
        }
        return frozen;
    }

    private Fault freeze(int number) {
        disks.get(number).freeze();
        return disks.get(number)::thaw;
    }
}
