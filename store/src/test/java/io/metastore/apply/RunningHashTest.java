package io.metastore.apply;

import static io.metastore.apply.Requests.bytes;
import static io.metastore.apply.Requests.command;
import static io.metastore.apply.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.command.Command;
import io.metastore.command.LevelRaise;
import io.metastore.engine.Keyspace;
import io.metastore.level.Level;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.hash.StoreHash;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.MetaRows;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What members compare at a compaction, below and at the level of running hashes. */
final class RunningHashTest {
    private static final Command RAISE = raise(Level.LARGE_STORES);

    private static Command raise(Level level) {
        return Command.newBuilder()
                .setLevelRaise(LevelRaise.newBuilder().setLevel(level.number()))
                .build();
    }

    private static Command role(String name) {
        return Command.newBuilder()
                .setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(name))
                .build();
    }

    private static ApplyFixture after(Command... commands) {
        var member = new ApplyFixture();
        List.of(commands).forEach(member::apply);
        return member;
    }

    private static StoreHash compared(ApplyFixture member) {
        new Compactor(member.store, 100).step();
        return member.store.hasher().compactionsNewestFirst().get(0);
    }

    private static StoreHash comparedAfter(Command command) {
        return compared(after(RAISE, command(put("a", "1")), command, Requests.compact(2)));
    }

    private static long running(ApplyFixture member) {
        return BigEndian.get(
                Objects.requireNonNull(member.engine.get(Keyspace.META, MetaRows.WRITES)), 0);
    }

    @Test
    void below_the_level_members_compare_the_hash_of_etcd_and_have_no_new_rows() {
        var member = after(raise(Level.KNOWN_FIELDS), command(put("a", "1")), Requests.compact(2));

        assertThat(compared(member)).isEqualTo(member.store.hasher().at(2).hash());
        assertThat(member.engine.get(Keyspace.META, MetaRows.WRITES)).isNull();
        assertThat(member.engine.get(Keyspace.META, MetaRows.COMPACT_WRITES)).isNull();
    }

    @Test
    void a_compaction_from_before_the_raise_has_the_same_hash_whenever_a_member_runs_it() {
        var quick = after(command(put("a", "1")), Requests.compact(2));
        var slow = after(command(put("a", "1")), Requests.compact(2), RAISE, role("r"));

        assertThat(compared(slow)).isEqualTo(compared(quick));
    }

    @Test
    void later_writes_do_not_change_the_hash_of_a_compaction() {
        var quick = after(RAISE, command(put("a", "1")), Requests.compact(2));
        var slow = after(RAISE, command(put("a", "1")), Requests.compact(2));
        slow.apply(command(put("a", "2")), Requests.grant(1, 5), role("r"), RAISE);

        assertThat(compared(slow)).isEqualTo(compared(quick));
    }

    @Test
    void values_leases_and_roles_that_differ_are_found() {
        List<Command> commands =
                List.of(
                        Requests.tick(),
                        command(put("after the compact revision", "1")),
                        command(put("after the compact revision", "2")),
                        Requests.grant(1, 5),
                        Requests.grant(1, 6),
                        role("one"),
                        role("other"));

        assertThat(commands.stream().map(RunningHashTest::comparedAfter).toList())
                .doesNotHaveDuplicates()
                .isEqualTo(commands.stream().map(RunningHashTest::comparedAfter).toList());
    }

    @Test
    void a_lease_that_has_come_and_gone_leaves_no_trace() {
        var member = after(RAISE, Requests.grant(1, 5));
        assertThat(running(member)).isNotZero();

        member.applyAt(1_000, Requests.keepAlive(1));
        member.apply(Requests.revoke(1));

        assertThat(running(member)).isZero();
    }

    /** Another number means that a rolling upgrade raises the alarm CORRUPT. */
    @Test
    void the_hash_of_this_level_never_changes() {
        var member =
                after(
                        RAISE,
                        Requests.grant(7, 60),
                        role("reader"),
                        command(put("a").setValue(bytes("1")).setLease(7)),
                        command(put("b", "2")),
                        Requests.compact(3),
                        command(Requests.delete("b", "")),
                        Requests.compact(4));

        assertThat(compared(member)).isEqualTo(new StoreHash(-783984101, 3, 4));
    }
}
