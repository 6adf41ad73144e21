package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseGrpc.LeaseImplBase;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.etcdserverpb.WatchGrpc.WatchImplBase;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks and elections, with a member that loses leases. */
@Tag("real-time")
class LockCommandTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("name/1");

    private final AtomicBoolean revoked = new AtomicBoolean();
    private final AtomicBoolean deleted = new AtomicBoolean();

    /** A lease of one second is lost as soon as the command has printed something. */
    private final AtomicLong ttl = new AtomicLong(1);

    private final CannedServer server = new CannedServer(new Leases(), new Keys(), new Deletions());
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void the_command_and_what_it_has_started_are_stopped_when_the_lock_is_lost() {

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
        deleted.set(true);

        int code = etcdctl.run("lock", "name", "--", "sleep", "60");

        assertThat(etcdctl.err())
                .isEqualTo("Error: the lock was lost, and the command was stopped\n");
        assertThat(code).isEqualTo(1);
    }

    @Test
    void the_exit_code_of_the_command_is_passed_on_and_the_lock_released() {
        ttl.set(60);

        int code =
                etcdctl.run(
                        "lock",
                        "name",
                        "--",
                        "sh",
                        "-c",
                        "echo $ETCD_LOCK_KEY $ETCD_LOCK_REV; exit 7");

        assertThat(code).isEqualTo(7);
        assertThat(etcdctl.out()).isEqualTo("name/1 9\n");
        assertThat(revoked).isTrue();
    }

    @Test
    void releasing_the_lock_is_not_reported_as_a_loss() {
        ttl.set(60);

        assertThat(etcdctl.run("lock", "name", "--on-lost=continue", "true")).isZero();
        assertThat(etcdctl.err()).isEmpty();
    }

    @Test
    void a_leader_is_shown_and_ends_with_its_session() {
        assertThat(etcdctl.run("elect", "name", "me")).isEqualTo(1);
        assertThat(etcdctl.out()).isEqualTo("name/1\nme\n");
        assertThat(etcdctl.err()).isEqualTo("Error: elect: session expired\n");
    }

    /** The key is created at revision 5 and is the oldest. Later txns find revision 9. */
    private static final class Keys extends KVImplBase {
        private volatile RangeResponse queue = RangeResponse.getDefaultInstance();

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> to) {
            var response = TxnResponse.newBuilder().setSucceeded(true);
            if (request.getSuccess(0).hasRequestPut()) {
                PutRequest put = request.getSuccess(0).getRequestPut();
                var key = KeyValue.newBuilder().setKey(put.getKey()).setValue(put.getValue());
                queue = RangeResponse.newBuilder().addKvs(key).build();
                response.getHeaderBuilder().setRevision(5);
                response.addResponsesBuilder();
                response.addResponsesBuilder().setResponseRange(queue);
            } else {
                response.getHeaderBuilder().setRevision(9);
                response.addResponsesBuilder().setResponseTxn(TxnResponse.getDefaultInstance());
            }
            to.onNext(response.build());
            to.onCompleted();
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
            to.onNext(queue);
            to.onCompleted();
        }
    }

    private final class Deletions extends WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> to) {
            if (deleted.get()) {
                var key = KeyValue.newBuilder().setKey(KEY).setModRevision(10);
                var event = Event.newBuilder().setType(Event.EventType.DELETE).setKv(key);
                to.onNext(WatchResponse.newBuilder().addEvents(event).build());
            }
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {}

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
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
