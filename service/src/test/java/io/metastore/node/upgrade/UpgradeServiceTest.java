package io.metastore.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.FinishUpgradeResponse;
import io.metastore.api.admin.MemberVersion;
import io.metastore.api.admin.SnapshotProgress;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.admin.UpgradeStatusResponse;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.Command;
import io.metastore.command.MemberAddition;
import io.metastore.level.Level;
import io.metastore.level.ThisProgram;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.Placement;
import io.metastore.node.runtime.RejectedException;
import io.metastore.peer.ProgressResponse;
import io.metastore.raft.SnapshotTransfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class UpgradeServiceTest {
    private static final int HIGHEST = Level.HIGHEST.number();
    private static final Caller ROOT = Caller.ofMember(Runnable::run);
    private static final List<Member> MEMBERS =
            List.of(
                    Member.newBuilder().setID(1).setName("one").build(),
                    Member.newBuilder().setID(2).setName("two").build(),
                    Member.newBuilder().setID(3).setName("three").setIsLearner(true).build());

    private static final ProgressResponse OLD = ProgressResponse.getDefaultInstance();
    private static final ProgressResponse JOINED =
            ProgressResponse.newBuilder()
                    .setOwnVersion(VersionResponse.newBuilder().setProgram(ThisProgram.describe()))
                    .build();
    private static final ProgressResponse UPGRADED = JOINED.toBuilder().setInitialLevel(0).build();
    private static final ProgressResponse FOUNDER =
            JOINED.toBuilder().setInitialLevel(HIGHEST).build();

    private final ReplicaFixture member = new ReplicaFixture(1);

    /** Those that are missing do not respond. */
    private final Map<Long, ProgressResponse> others = new HashMap<>();

    private UpgradeService service(int initialLevel, ProgressResponse two, ProgressResponse three) {
        member.carryOut(
                Command.newBuilder()
                        .setClusterBootstrap(ClusterBootstrap.newBuilder().addAllMembers(MEMBERS))
                        .build());
        others.putAll(Map.of(2L, two, 3L, three));
        member.consensus.memberCalls =
                (id, request) ->
                        others.containsKey(id)
                                ? CompletableFuture.completedFuture(others.get(id).toByteArray())
                                : CompletableFuture.failedFuture(new IllegalStateException("down"));
        var identity = new Identity(9, 1, "one", List.of(), MEMBERS, false, initialLevel);
        return new UpgradeService(
                identity,
                new ClusterView(identity, member.members, Placement.DEFAULT),
                member.stores.level(),
                member.consensus,
                member.proposals,
                new UpgradeService.Obstacles(() -> "", List::of));
    }

    private FinishUpgradeResponse finish(UpgradeService service) {
        var finished = service.finish(FinishUpgradeRequest.getDefaultInstance(), ROOT);
        member.applySent();
        return finished.toCompletableFuture().join();
    }

    private int levelAfterTheStartOf(UpgradeService service) {
        var started = service.raiseNewCluster(member.environment.environment().timer());
        member.applySent();
        assertThat(started).isCompleted();
        return member.stores.level().current();
    }

    @Test
    void the_version_comes_with_the_snapshots_on_their_way() {
        UpgradeService service = service(HIGHEST, JOINED, JOINED);
        member.consensus.transfers = List.of(new SnapshotTransfer(2, true, 5, 9));

        var version = service.version(VersionRequest.getDefaultInstance(), ROOT);

        assertThat(version.toCompletableFuture().join().getSnapshotsList())
                .containsExactly(
                        SnapshotProgress.newBuilder()
                                .setMemberId(2)
                                .setSending(true)
                                .setBytes(5)
                                .setTotalBytes(9)
                                .build());
    }

    @Test
    void an_upgrade_is_finished_when_all_members_can_follow() {
        UpgradeService service = service(0, UPGRADED, JOINED);

        assertThat(finish(service))
                .extracting("previousLevel", "level")
                .containsExactly(0, HIGHEST);
        assertThat(member.stores.level().current()).isEqualTo(HIGHEST);
        assertThat(finish(service).getPreviousLevel()).isEqualTo(HIGHEST);
    }

    @Test
    void an_old_learner_and_a_silent_member_are_named_and_nothing_is_proposed() {
        UpgradeService service = service(0, UPGRADED, OLD);
        others.remove(2L);
        int proposed = member.sent.size();

        assertThatThrownBy(() -> finish(service))
                .hasCauseInstanceOf(RejectedException.class)
                .hasMessageContaining("member two (2) does not respond")
                .hasMessageContaining("member three (3) cannot run at level " + HIGHEST);
        assertThat(member.sent).hasSize(proposed);
    }

    @Test
    void a_member_that_was_added_after_the_others_were_asked_prevents_the_raise() {
        UpgradeService service = service(0, UPGRADED, UPGRADED);
        var addition = MemberAddition.newBuilder().addPeerUrls("http://127.0.0.1:4");
        member.submit(Command.newBuilder().setMemberAddition(addition).build());

        assertThatThrownBy(() -> finish(service)).hasMessageContaining("a member was added");
        assertThat(member.stores.level().current()).isZero();
    }

    @Test
    void the_status_shows_each_program_and_what_is_in_the_way() {
        UpgradeService service = service(0, OLD, OLD);
        others.remove(3L);

        UpgradeStatusResponse status =
                service.status(UpgradeStatusRequest.getDefaultInstance(), ROOT)
                        .toCompletableFuture()
                        .join();

        assertThat(List.of(status.getLevel(), status.getTargetLevel())).containsExactly(0, HIGHEST);
        assertThat(status.getMembersList())
                .extracting(MemberVersion::hasVersion)
                .containsExactly(true, true, false);
        assertThat(status.getMembersList())
                .extracting(one -> one.getVersion().getProgram().getVersion())
                .containsExactly(ThisProgram.version(), "", "");
        assertThat(status.getObstaclesList()).hasSize(2);
    }

    @Test
    void a_new_cluster_rises_as_soon_as_all_members_run() {
        UpgradeService service = service(HIGHEST, FOUNDER, JOINED);
        others.remove(2L);
        assertThat(levelAfterTheStartOf(service)).isZero();

        others.put(2L, FOUNDER);
        member.timer.passMillis(UpgradeService.RETRY_MILLIS);
        member.applySent();

        assertThat(member.stores.level().current()).isEqualTo(HIGHEST);
    }

    @Test
    void an_upgraded_cluster_waits_for_its_operator() {
        assertThat(levelAfterTheStartOf(service(0, UPGRADED, UPGRADED))).isZero();
    }

    @Test
    void a_founder_that_starts_late_with_a_new_program_does_not_close_the_way_back() {
        assertThat(levelAfterTheStartOf(service(HIGHEST, UPGRADED, JOINED))).isZero();
    }

    @Test
    void a_new_cluster_with_an_old_founder_stays_at_its_level_when_that_one_is_upgraded() {
        assertThat(levelAfterTheStartOf(service(HIGHEST, OLD, FOUNDER))).isZero();

        others.put(2L, UPGRADED);
        member.timer.passMillis(10 * UpgradeService.RETRY_MILLIS);
        member.applySent();

        assertThat(member.stores.level().current()).isZero();
    }
}
