package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.RangeEnds;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.command.Command;
import io.metastore.kubernetes.Samples;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.RestoreRequest.Mode;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

final class RestoreTest {
    private static final Caller ALICE = BrowseFixture.user("alice");
    private static final int WRITES = 100;
    private static final ByteString SET = bytes("/r/statefulsets/shop/db");
    private static final ByteString CLAIM = bytes("/r/persistentvolumeclaims/shop/data");

    private final BrowseFixture member = new BrowseFixture(Runnable::run);
    private final PastStates model = new PastStates();

    @ParameterizedTest
    @SeedSource(30)
    void a_prefix_is_as_it_was_and_the_rest_is_as_it_is(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < WRITES; i++) {
            write(random, i);
        }
        ByteString prefix = StateFixture.randomKey(random).substring(0, 1);
        long revision = 1L + random.nextInt((int) model.revision());
        Map<ByteString, ByteString> expected = new TreeMap<>(model.at(model.revision()));
        expected.keySet().removeIf(key -> key.startsWith(prefix));
        model.at(revision)
                .forEach(
                        (key, value) -> {
                            if (key.startsWith(prefix)) {
                                expected.put(key, value);
                            }
                        });

        Restored planned = restore(prefix, revision, 0, true);
        assertThat(state()).isEqualTo(model.at(model.revision()));
        Restored done = restore(prefix, revision, planned.seen(), false);

        assertThat(state()).isEqualTo(expected);
        assertThat(done).isEqualTo(planned);
        assertThat(done.conflict()).isNull();
        assertThat(done.next()).isNull();
        assertThat(restore(prefix, revision, 0, true).keys()).isEmpty();
    }

    private void write(Random random, int number) {
        ByteString key = StateFixture.randomKey(random);
        if (random.nextInt(3) == 0) {
            delete(key);
        } else {
            put(key, bytes("value" + number % 7));
        }
    }

    @Test
    void a_key_gets_its_lease_back_if_that_exists() {
        for (long lease : new long[] {1, 2}) {
            member.member.carryOut(
                    Command.newBuilder()
                            .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(lease).setTTL(600))
                            .build());
            member.member.carryOut(
                    Command.newBuilder()
                            .setPut(
                                    PutRequest.newBuilder()
                                            .setKey(bytes("k" + lease))
                                            .setLease(lease))
                            .build());
        }
        member.delete(bytes("k1"));
        member.member.carryOut(
                Command.newBuilder()
                        .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(2))
                        .build());

        assertThat(restore(bytes("k"), 3, 0, false).keys())
                .extracting(Restored.Key::leaseEnded)
                .containsExactly(false, true);
        try (var read = member.member.store.read()) {
            assertThat(
                            read.range(
                                            RangeRequest.newBuilder()
                                                    .setKey(bytes("k"))
                                                    .setRangeEnd(bytes("l"))
                                                    .build(),
                                            AnswerRoom.UNBOUNDED)
                                    .getKvsList())
                    .extracting(key -> key.getLease())
                    .containsExactly(1L, 0L);
        }
    }

    @Test
    void a_change_that_the_caller_has_not_seen_is_a_conflict() {
        for (int i = 0; i < 9; i++) {
            put(bytes("k" + i), bytes("old"));
        }
        long revision = model.revision();
        for (int i = 0; i < 9; i++) {
            delete(bytes("k" + i));
        }
        long seen = model.revision();
        put(bytes("k6"), bytes("by somebody else"));

        Restored result = restore(bytes("k"), revision, seen, false);

        // The first transaction has room for four keys, and the second contains the conflict.
        assertThat(result.keys()).hasSize(BrowseFixture.TXN_OPS_MAX);
        assertThat(result.conflict()).isEqualTo(bytes("k6"));
        assertThat(result.next()).isEqualTo(bytes("k4"));
        assertThat(state())
                .containsOnlyKeys(bytes("k0"), bytes("k1"), bytes("k2"), bytes("k3"), bytes("k6"))
                .containsEntry(bytes("k6"), bytes("by somebody else"));
    }

    @Test
    void a_large_prefix_takes_several_steps() {
        int keys = DifferenceReader.KEYS_MAX + 1;
        for (int i = 0; i < keys; i++) {
            member.put(bytes("k" + i), bytes("value"));
        }

        Restored first = restore(bytes("k"), 1, 0, false);
        assertThat(first.keys()).hasSize(DifferenceReader.KEYS_MAX);
        assertThat(state()).hasSize(1).containsKey(first.next());

        RestoreRequest rest =
                new RestoreRequest(
                        bytes("k"),
                        bytes("l"),
                        1,
                        first.seen(),
                        first.next(),
                        Mode.COMPLETE,
                        0,
                        Set.of(),
                        null);
        Restored second = member.await(member.service.restore(rest, ALICE));
        assertThat(second.keys()).hasSize(1);
        assertThat(second.next()).isNull();
        assertThat(state()).isEmpty();
    }

    @Test
    void services_come_back_in_several_transactions() {
        int count = 2 * BrowseFixture.TXN_OPS_MAX;
        long revision = deleteServices(count);

        assertThat(restore(bytes("/r/"), revision, 0, false).conflict()).isNull();

        assertThat(state()).hasSize(count);
    }

    @Test
    void a_service_that_is_written_after_the_check_stops_the_step() {
        var request =
                new RestoreRequest(
                        bytes("/r/"),
                        bytes("/r0"),
                        deleteServices(1),
                        0,
                        ByteString.EMPTY,
                        Mode.COMPLETE,
                        0,
                        Set.of(),
                        null);
        Differences checked;
        try (ReadTxn txn = member.member.store.read()) {
            checked =
                    new DifferenceReader(txn, request, ALICE, AnswerRoom.UNBOUNDED, Instant.EPOCH)
                            .read();
        }
        ByteString rival = bytes("/r/services/specs/blog/web");
        put(rival, bytes(Samples.service("rival", "None", 30000)));

        Restored done = member.await(member.restorer.carryOut(checked, Mode.COMPLETE, ALICE));

        assertThat(done.conflict()).isEqualTo(rival);
        assertThat(state()).containsOnlyKeys(rival);
    }

    @Test
    void a_claim_comes_before_its_owner_and_keeps_what_a_controller_changes_meanwhile() {
        var done = beginRestore(deleteSetWithClaim());
        assertThat(state()).doesNotContainKey(SET);
        assertThat(state().get(CLAIM).toStringUtf8()).doesNotContain("ownerReferences");
        member.put(CLAIM, bytes(Samples.withSpec("data", "'volumeName':'one'")));
        member.member.timer.passMillis(WriteOrder.PAUSE_MILLIS);
        member.member.applySent();
        assertThat(state()).containsKey(SET);
        member.member.timer.passMillis(WriteOrder.PAUSE_MILLIS);

        assertThat(member.await(done).advice()).singleElement().matches(Advice::isRestart);
        assertThat(state().get(CLAIM).toStringUtf8()).contains("StatefulSet", "volumeName");
    }

    @Test
    void an_owner_that_has_not_stayed_is_a_conflict() {
        var done = beginRestore(deleteSetWithClaim());
        member.member.timer.passMillis(WriteOrder.PAUSE_MILLIS);
        member.member.applySent();
        member.delete(SET);
        member.member.timer.passMillis(WriteOrder.PAUSE_MILLIS);

        assertThat(member.await(done).conflict()).isEqualTo(SET);
    }

    @Test
    void a_claim_never_has_only_an_owner_that_stays_deleted() {
        long revision = deleteSetWithClaim() + 4;
        put(SET, bytes(Samples.object("db")));
        put(
                CLAIM,
                bytes(
                        Samples.ownedBy("data", "StatefulSet", "db")
                                .replace(
                                        "[{",
                                        "[{'kind':'Job','name':'gone','uid':'gone'},{"
                                                .replace('\'', '"'))));
        delete(SET);
        delete(CLAIM);

        assertThat(beginRestore(revision)).isNotDone();

        assertThat(state().get(CLAIM).toStringUtf8()).doesNotContain("ownerReferences");
    }

    /** Returns after the first wave. */
    private CompletionStage<Restored> beginRestore(long revision) {
        var request =
                new RestoreRequest(
                        bytes("/r/"),
                        bytes("/r0"),
                        revision,
                        0,
                        ByteString.EMPTY,
                        Mode.COMPLETE,
                        0,
                        Set.of(),
                        null);
        var done = member.service.restore(request, ALICE);
        member.member.applySent();
        return done;
    }

    @Test
    void an_object_keeps_its_references_unless_the_client_has_promised_to_add_them() {
        var request =
                new RestoreRequest(
                        bytes("/r/"),
                        bytes("/r0"),
                        deleteSetWithClaim(),
                        0,
                        ByteString.EMPTY,
                        Mode.COMPLETE,
                        0,
                        Set.of(),
                        List.of(CLAIM));

        member.await(member.service.restore(request, ALICE));

        assertThat(state().get(CLAIM).toStringUtf8()).contains("StatefulSet");
    }

    @Test
    void objects_in_several_steps_are_refused_while_controllers_run() {
        long revision = deleteSetWithClaim();
        for (int i = 0; i < DifferenceReader.KEYS_MAX; i++) {
            member.put(bytes("/r/q" + i), bytes("between"));
        }

        Restored refused = restore(bytes("/r/"), revision, 0, false);

        assertThat(refused.leftOut())
                .extracting(left -> left.conflict().kind().toString())
                .containsExactly("controllers");
        assertThat(state()).doesNotContainKeys(CLAIM, SET);
    }

    /** Returns the revision before that. */
    private long deleteSetWithClaim() {
        put(bytes("/r/namespaces/kube-system"), bytes(Samples.object("system")));
        put(bytes("/r/namespaces/shop"), bytes(Samples.object("shop")));
        put(
                bytes("/r/leases/kube-system/kube-controller-manager"),
                bytes(Samples.lease(Instant.EPOCH)));
        put(SET, bytes(Samples.object("db")));
        put(CLAIM, bytes(Samples.ownedBy("data", "StatefulSet", "db")));
        long revision = model.revision();
        delete(SET);
        delete(CLAIM);
        return revision;
    }

    /** Returns the revision at which all of them existed. */
    private long deleteServices(int count) {
        for (int i = 0; i < count; i++) {
            put(
                    bytes("/r/services/specs/shop/" + i),
                    bytes(Samples.service("s" + i, "None", 30000 + i)));
        }
        long revision = model.revision();
        state().keySet().forEach(this::delete);
        return revision;
    }

    private Restored restore(ByteString prefix, long revision, long seen, boolean dryRun) {
        ByteString end = RangeEnds.ofPrefix(prefix);
        RestoreRequest request =
                new RestoreRequest(
                        prefix,
                        end,
                        revision,
                        seen,
                        ByteString.EMPTY,
                        dryRun ? Mode.DRY_RUN : Mode.COMPLETE,
                        0,
                        Set.of(),
                        null);
        return member.await(member.service.restore(request, ALICE));
    }

    private void put(ByteString key, ByteString value) {
        member.put(key, value);
        model.put(key, value);
    }

    private void delete(ByteString key) {
        member.delete(key);
        model.delete(key);
    }

    private Map<ByteString, ByteString> state() {
        RangeRequest all =
                RangeRequest.newBuilder()
                        .setKey(RangeEnds.NONE)
                        .setRangeEnd(RangeEnds.NONE)
                        .build();
        Map<ByteString, ByteString> state =
                new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        try (ReadTxn txn = member.member.store.read()) {
            for (KeyValue kv : txn.range(all, AnswerRoom.UNBOUNDED).getKvsList()) {
                state.put(kv.getKey(), kv.getValue());
            }
        }
        return state;
    }
}
