package io.metastore.node.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.access.Caller;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.limits.FakeSpace;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.sharing.SharedCache;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A member whose disk is full. */
final class KvServiceTest {
    private static final Identity IDENTITY = new Identity(9, 1, "one", List.of(), List.of());

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final KvService service = service();

    @Test
    void a_txn_that_only_reads_needs_no_disk_space() {
        member.lead(1);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestRangeBuilder().setKey(key("a")).setSerializable(true);

        assertThat(service.txn(txn.build(), Caller.ofMember(Runnable::run))).isCompleted();
    }

    @Test
    void writes_are_rejected() {
        PutRequest put = PutRequest.newBuilder().setKey(key("a")).build();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().setRequestPut(put);

        assertRejected(service.put(put, Caller.ofMember(Runnable::run)).toCompletableFuture());
        assertRejected(
                service.txn(txn.build(), Caller.ofMember(Runnable::run)).toCompletableFuture());
    }

    /** Else the client would believe that the write was not carried out. */
    @Test
    void a_repeated_write_gets_its_answer_although_the_disk_is_full() {
        member.lead(1);
        member.consensus.soleVoter = true;
        var headers =
                new Headers(
                        IDENTITY.clusterId(),
                        IDENTITY.memberId(),
                        member.leadership,
                        member.store::revision,
                        () -> 0);
        var writes = new RepeatableWrites(service, reads(), member.engine, headers);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(key("a"));
        var id = new RequestId("client", "1", txn.build().toByteString());
        Caller caller = Caller.ofMember(Runnable::run);

        assertRejected(writes.txn(txn.build(), id, caller).toCompletableFuture());
        member.carryOut(
                Command.newBuilder()
                        .setTxn(txn)
                        .setIdentity(id.identityFor(caller.principal().user()))
                        .build());

        assertThat(writes.txn(txn.build(), id, caller).toCompletableFuture().join().repeated())
                .isTrue();
    }

    private static void assertRejected(CompletableFuture<?> answer) {
        assertThat(answer)
                .isCompletedExceptionally()
                .failsWithin(0, TimeUnit.SECONDS)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining(EtcdError.NO_SPACE.message());
    }

    private static ByteString key(String name) {
        return ByteString.copyFromUtf8(name);
    }

    private LinearizableReads reads() {
        return member.reads(7_000);
    }

    private KvService service() {
        var headers =
                new Headers(
                        IDENTITY.clusterId(),
                        IDENTITY.memberId(),
                        member.leadership,
                        member.store::revision,
                        () -> 0);
        var memory = new MessageMemory(1 << 20, 7_000, 3_000, member.timer::nanoTime);
        var responses = new ResponseBuilder(memory, Caller.ofMember(Runnable::run));

        var space =
                FakeSpace.admission(
                        member,
                        new DiskSpace(() -> 0, 1 << 30, OptionalLong.empty()),
                        new LeaderDiskStatus(member.timer::nanoTime));
        return new KvService(
                new KvReader(
                        member.store,
                        responses,
                        new CorruptionGuard(cause -> {}),
                        headers,
                        member.stats,
                        new TestEnvironment(member.timer).environment().timer(),
                        new SharedCache(1 << 20).newShare()),
                new KvWriter(member.store, member.proposals, responses, 1 << 20),
                reads(),
                space,
                () -> new KvLimits(1 << 20, 128));
    }
}
