package io.metastore.tests.releases;

import static io.metastore.tests.client.Refusal.assertRefused;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.faults.SameState;
import io.metastore.tests.releases.RecordedCluster.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Members of this build with the data of a {@link RecordedCluster}. Closing kills them. */
final class OpenedCluster implements AutoCloseable {
    private static final Duration STEP_MAX = Duration.ofSeconds(30);

    private final RecordedCluster recorded;
    private final List<String> namesByRole;
    private final List<String> contents;
    private final RecordedPorts ports;
    private final Cluster cluster;

    /** No member runs yet. */
    OpenedCluster(Launcher launcher, RecordedCluster recorded) throws IOException {
        this.recorded = recorded;
        assertThat(recorded.archive())
                .as("the data from src/test/tools/record.sh %s", recorded.last())
                .exists();
        Path unpacked = launcher.newDirectory().resolve("cluster");
        Zip.unpack(recorded.archive(), unpacked);
        namesByRole = Files.readAllLines(unpacked.resolve(RecordedCluster.ROLES));
        contents = Files.readAllLines(unpacked.resolve(RecordedCluster.CONTENTS));
        ports = recorded.reservePorts();
        cluster = launcher.prepareAt(ports.ofMembers(), "--storage", recorded.engine());
        for (Member member : cluster.members()) {
            Files.move(unpacked.resolve(member.name()), member.dataDir());
        }
    }

    List<Member> members(Role... roles) {
        return Stream.of(roles).map(this::member).toList();
    }

    Member member(Role role) {
        String name = namesByRole.get(List.of(Role.values()).indexOf(role));
        return cluster.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The level that the release has left. */
    int recordedLevel() {
        return Contents.level(contents);
    }

    /**
     * Starts one member with the one that is behind, so that only it can be elected. The third
     * follows when they serve.
     */
    void startLedBy(Role leader) {
        List<Member> majority = members(leader, Role.BEHIND);
        majority.forEach(Member::start);
        majority.forEach(OpenedCluster::awaitReady);
        cluster.members().stream().filter(one -> !majority.contains(one)).forEach(Member::start);
        cluster.members().forEach(OpenedCluster::awaitReady);
    }

    /** {@link Member#awaitReady} would have to sign in. */
    private static void awaitReady(Member member) {
        assertThat(member.awaitReadyOrEnd()).as("%s is ready", member).isTrue();
    }

    /**
     * Each member returns all that was acknowledged, and they take writes and stay alike.
     *
     * @param withUnacknowledged whether the write that only the old leader had is committed now
     */
    void assertWhole(boolean withUnacknowledged) {
        Recording founder = recorded.founder();
        if (founder.hasUsers()) {
            String token = Users.token(cluster.client(), Users.ROOT);
            cluster.members().forEach(member -> member.signIn(token));
        }
        long last = Contents.revision(contents);
        int more = withUnacknowledged ? 1 : 0;
        for (Member member : cluster.members()) {
            Client root = member.client();
            var tail = Await.answer(() -> root.kv().range(get(RecordedCluster.UNACKNOWLEDGED)));
            assertThat(tail.getCount()).as("the old leader's write at %s", member).isEqualTo(more);
            assertThat(tail.getHeader().getRevision()).isEqualTo(last + more);
            assertThat(Await.answer(() -> Contents.upTo(last, root, founder)))
                    .as("the contents of %s", member)
                    .containsExactlyElementsOf(Contents.raised(contents));
            assertThat(member.dataDir().resolve("member/log/CURRENT"))
                    .as("a Raft log in RocksDB")
                    .doesNotExist();
        }
        for (Member member : cluster.members()) {
            assertThatWorkContinues(member);
        }
        if (recorded.hasTightTenant()) {
            assertThatTheTightTenantIsFull();
        }
        SameState.assertSame(cluster.members(), last);
        Await.until("equal hashes of the whole state", STEP_MAX, this::hasOneStateHash);
    }

    private void assertThatWorkContinues(Member member) {
        if (recorded.founder().hasUsers()) {
            Users.assertConfined(member.administrator(), Sample.USERS.get(1));
        }
        if (recorded.founder().hasTenants()) {
            for (String name : TenantSample.NAMES) {
                Await.answer(() -> member.client().inTenant(name).kv().put(put("next", "v")));
            }
        }
    }

    private void assertThatTheTightTenantIsFull() {
        Await.until(
                "a member warns of the tenant",
                STEP_MAX,
                () ->
                        cluster.member(0)
                                .log()
                                .sinceMark()
                                .contains("tenant=" + RecordedCluster.TIGHT));
        Client tight = cluster.client().inTenant(RecordedCluster.TIGHT);
        assertRefused(
                Code.RESOURCE_EXHAUSTED,
                () -> Await.answer(() -> tight.kv().put(put("more", "v"))));
    }

    private boolean hasOneStateHash() {
        HashRequest request = HashRequest.getDefaultInstance();
        return cluster.members().stream()
                        .map(member -> member.client().maintenance().hash(request).getHash())
                        .distinct()
                        .count()
                == 1;
    }

    @Override
    public void close() throws IOException {
        cluster.living().forEach(Member::kill);
        ports.close();
    }
}
