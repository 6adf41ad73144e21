package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseGrpc.LeaseImplBase;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.v3electionpb.CampaignResponse;
import io.metastore.api.v3electionpb.LeaderKey;
import io.metastore.api.v3lockpb.LockResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Locks and elections, with a member that loses leases. */
class LockCommandTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("name/1");

    private final AtomicBoolean revoked = new AtomicBoolean();

    /** A lease of one second is lost as soon as the command has printed something. */
    private final AtomicLong ttl = new AtomicLong(1);

    private final CannedServer server = new CannedServer(new Leases());
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void the_command_and_what_it_has_started_are_stopped_when_the_lock_is_lost() {
        server.reply("v3lockpb.Lock/Lock", LockResponse.newBuilder().setKey(KEY).build());

        // The test would wait for the second program, which has the same output.
        int code = etcdctl.run("lock", "name", "--", "sh", "-c", "sleep 60 & echo started; wait");

        assertThat(etcdctl.err())
                .isEqualTo("Error: the lock was lost, and the command was stopped\n");
        assertThat(code).isEqualTo(1);
    }

    /** As the console does to break a lock. */
    @Test
    void the_command_is_stopped_when_somebody_deletes_the_key() {
        ttl.set(60);
        server.reply("v3lockpb.Lock/Lock", LockResponse.newBuilder().setKey(KEY).build());
        server.reply("KV/Range", RangeResponse.getDefaultInstance());

        int code = etcdctl.run("lock", "name", "--", "sleep", "60");

        assertThat(etcdctl.err())
                .isEqualTo("Error: the lock was lost, and the command was stopped\n");
        assertThat(code).isEqualTo(1);
    }

    @Test
    void the_exit_code_of_the_command_is_passed_on_and_the_lock_released() {
        ttl.set(60);
        server.reply("v3lockpb.Lock/Lock", LockResponse.newBuilder().setKey(KEY).build());

        int code = etcdctl.run("lock", "name", "--", "sh", "-c", "echo $ETCD_LOCK_KEY; exit 7");

        assertThat(code).isEqualTo(7);
        assertThat(etcdctl.out()).isEqualTo("name/1\n");
        assertThat(revoked).isTrue();
    }

    @Test
    void a_leader_is_shown_and_ends_with_its_session() {
        server.reply(
                "v3electionpb.Election/Campaign",
                CampaignResponse.newBuilder()
                        .setLeader(LeaderKey.newBuilder().setKey(KEY))
                        .build());
        KeyValue leader =
                KeyValue.newBuilder().setKey(KEY).setValue(ByteString.copyFromUtf8("me")).build();
        server.reply("KV/Range", RangeResponse.newBuilder().addKvs(leader).build());

        assertThat(etcdctl.run("elect", "name", "me")).isEqualTo(1);
        assertThat(etcdctl.out()).isEqualTo("name/1\nme\n");
        assertThat(etcdctl.err()).isEqualTo("Error: elect: session expired\n");
    }

    private final class Leases extends LeaseImplBase {
        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> to) {
            to.onNext(LeaseGrantResponse.newBuilder().setID(1).setTTL(ttl.get()).build());
            to.onCompleted();
        }

        @Override
        public void leaseRevoke(
                LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> to) {
            revoked.set(true);
            to.onNext(LeaseRevokeResponse.getDefaultInstance());
            to.onCompleted();
        }

        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                StreamObserver<LeaseKeepAliveResponse> to) {
            return new StreamObserver<>() {
                @Override
                public void onNext(LeaseKeepAliveRequest request) {
                    boolean lost = ttl.get() == 1 && !etcdctl.out().isEmpty();
                    to.onNext(
                            LeaseKeepAliveResponse.newBuilder()
                                    .setID(1)
                                    .setTTL(lost ? 0 : ttl.get())
                                    .build());
                }

                @Override
                public void onError(Throwable failure) {
                    // The client has cancelled the stream.
                }

                @Override
                public void onCompleted() {
                    to.onCompleted();
                }
            };
        }
    }
}
