package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.Command;
import io.metastore.command.LastReplacement;
import io.metastore.command.LevelRaise;
import io.metastore.command.MemberReplacement;
import io.metastore.level.Level;
import io.metastore.node.ReplicaFixture;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command that replaces member 3 of three. */
final class MemberReplacementTest {
    private static final long NOW = 1_700_000_000;

    private final ReplicaFixture fixture = new ReplicaFixture(1);

    @BeforeEach
    void found() {
        var bootstrap = ClusterBootstrap.newBuilder().setClusterId(9);
        var raise = LevelRaise.newBuilder().setLevel(Level.REPAIR.number());
        for (long id = 1; id <= 3; id++) {
            bootstrap.addMembers(member(id));
            raise.addMemberIds(id);
        }
        fixture.lead(1);
        fixture.carryOut(Command.newBuilder().setClusterBootstrap(bootstrap).build());
        fixture.carryOut(Command.newBuilder().setLevelRaise(raise).build());
    }

    @Test
    void the_successor_has_the_peer_urls_and_has_not_started() {
        name(3);

        var done = (LastReplacement) fixture.carryOut(replacement(1L, 2L, 3L));

        Member successor =
                Member.newBuilder()
                        .setID(done.getSuccessorId())
                        .addPeerURLs("http://m3:2380")
                        .build();
        assertThat(fixture.members.members()).containsExactly(member(1), member(2), successor);
        assertThat(fixture.members.view(3).removed()).isTrue();
        assertThat(fixture.members.lastReplacement()).isEqualTo(done);
        assertThat(done.getUnixSeconds()).isEqualTo(NOW);
    }

    @Test
    void it_has_no_effect_if_the_members_are_not_those_that_were_checked() {
        assertRejected(replacement(1L, 2L, 3L, 4L), EtcdError.UNHEALTHY);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void it_has_no_effect_after_another_alarm(long other) {
        name(3);
        name(other);

        assertRejected(replacement(1L, 2L, 3L), EtcdError.CORRUPT);
    }

    private void assertRejected(Command command, EtcdError error) {
        assertThatThrownBy(() -> fixture.carryOut(command))
                .hasMessageContaining(error.exception().getMessage());
        assertThat(fixture.members.members()).containsExactly(member(1), member(2), member(3));
        assertThat(fixture.members.lastReplacement().getId()).isZero();
    }

    private void name(long id) {
        var alarm =
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.CORRUPT)
                        .setMemberID(id);
        fixture.carryOut(Command.newBuilder().setAlarm(alarm).build());
    }

    private static Command replacement(Long... checked) {
        var replacement = MemberReplacement.newBuilder().setId(3).setUnixSeconds(NOW);
        return Command.newBuilder()
                .setMemberReplacement(replacement.addAllMemberIds(List.of(checked)))
                .build();
    }

    private static Member member(long id) {
        return Member.newBuilder()
                .setID(id)
                .setName("m" + id)
                .addPeerURLs("http://m" + id + ":2380")
                .addClientURLs("http://m" + id + ":2379")
                .build();
    }
}
