package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.v3electionpb.ElectionGrpc;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands go on with another member when theirs fails. The first is chosen by chance. */
@Tag("slow")
final class NextMemberTest {
    private final AtomicInteger calls = new AtomicInteger();
    private final List<String> served = new CopyOnWriteArrayList<>();

    /** The second call to any member fails, and all later ones to that member. */
    private CannedServer member(String name) {
        var broken = new AtomicBoolean();
        Predicate<StreamObserver<?>> fails =
                to -> {
                    if (calls.incrementAndGet() == 2 || broken.get()) {
                        broken.set(true);
                        to.onError(Status.UNAVAILABLE.asException());
                    } else {
                        served.add(name);
                    }
                    return broken.get();
                };
        return new CannedServer(
                new MaintenanceGrpc.MaintenanceImplBase() {
                    @Override
                    public void status(StatusRequest request, StreamObserver<StatusResponse> to) {
                        if (broken.get()) {
                            to.onError(Status.UNAVAILABLE.asException());
                        } else {
                            to.onNext(StatusResponse.getDefaultInstance());
                            to.onCompleted();
                        }
                    }
                },
                new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
                        if (!fails.test(to)) {
                            to.onNext(
                                    RangeResponse.newBuilder()
                                            .setMore(served.size() == 1)
                                            .addKvs(
                                                    KeyValue.newBuilder()
                                                            .setKey(
                                                                    ByteString.copyFromUtf8(
                                                                            "k" + served.size())))
                                            .build());
                            to.onCompleted();
                        }
                    }
                },
                new LeaseGrpc.LeaseImplBase() {
                    @Override
                    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                            StreamObserver<LeaseKeepAliveResponse> to) {
                        return new StreamObserver<>() {
                            @Override
                            public void onNext(LeaseKeepAliveRequest request) {
                                if (!fails.test(to)) {
                                    to.onNext(
                                            LeaseKeepAliveResponse.newBuilder()
                                                    .setTTL(served.size() == 1 ? 3 : 0)
                                                    .build());
                                }
                            }

                            @Override
                            public void onError(Throwable failure) {}

                            @Override
                            public void onCompleted() {}
                        };
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({"export,k2", "lease keep-alive 7,expired or revoked"})
    @Tag("real-time")
    void a_command_outlives_its_member(String command, String end) {
        try (var one = member("one");
                var two = member("two")) {
            var script = new EtcdctlRun(one.endpoint() + "," + two.endpoint()).asMetastore();

            assertThat(script.run(command.split(" ", -1))).as(script.err()).isZero();
            assertThat(script.out()).contains(end);
            assertThat(served).containsExactlyInAnyOrder("one", "two");
        }
    }

    /** The member has no leader for a moment: it ends the stream, and refuses the next sign-in. */
    @Test
    void a_command_that_listens_outlives_a_failed_sign_in_and_repeats_nothing() {
        var signIns = new AtomicInteger();
        var users =
                new AuthGrpc.AuthImplBase() {
                    @Override
                    public void authenticate(
                            AuthenticateRequest request, StreamObserver<AuthenticateResponse> to) {
                        if (signIns.incrementAndGet() == 2) {
                            to.onError(Status.DEADLINE_EXCEEDED.asException());
                        } else {
                            to.onNext(AuthenticateResponse.newBuilder().setToken("token").build());
                            to.onCompleted();
                        }
                    }
                };
        var election =
                new ElectionGrpc.ElectionImplBase() {
                    @Override
                    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> to) {
                        int call = calls.incrementAndGet();
                        for (int revision = 1; revision <= call; revision++) {
                            to.onNext(
                                    LeaderResponse.newBuilder()
                                            .setKv(
                                                    KeyValue.newBuilder()
                                                            .setKey(
                                                                    ByteString.copyFromUtf8(
                                                                            "leader" + revision))
                                                            .setModRevision(revision))
                                            .build());
                        }
                        to.onError(
                                (call == 1 ? Status.UNAVAILABLE : Status.PERMISSION_DENIED)
                                        .asException());
                    }
                };
        try (var member = new CannedServer(users, election)) {
            var script = new EtcdctlRun(member.endpoint()).asMetastore();

            assertThat(script.run("elect", "--listen", "name", "--user=a:b")).isOne();

            assertThat(script.out()).as(script.err()).isEqualTo("leader1\n\nleader2\n\n");
        }
    }
}
