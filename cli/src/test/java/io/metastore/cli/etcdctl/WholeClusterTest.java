package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.DefragmentResponse;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.StatusResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands with {@code --cluster}, when the client URL of a member is not known. */
class WholeClusterTest {
    private final CannedServer server = new CannedServer(new Cluster());
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());
    private volatile boolean majority = true;

    private final class Cluster extends ClusterGrpc.ClusterImplBase {
        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> to) {
            if (request.getLinearizable() && !majority) {
                to.onError(
                        Status.UNAVAILABLE.withDescription("etcdserver: no leader").asException());
                return;
            }
            to.onNext(
                    MemberListResponse.newBuilder()
                            .addMembers(
                                    Member.newBuilder().setID(1).addClientURLs(server.endpoint()))
                            .addMembers(Member.newBuilder().setID(0xab).setName("m2"))
                            .build());
            to.onCompleted();
        }
    }

    @BeforeEach
    void respond() {
        server.reply("Maintenance/Status", StatusResponse.newBuilder().setDbSize(1).build());
        server.reply("Maintenance/HashKV", HashKVResponse.getDefaultInstance());
        server.reply("Maintenance/Defragment", DefragmentResponse.getDefaultInstance());
        server.reply("Maintenance/Alarm", AlarmResponse.getDefaultInstance());
        server.reply("KV/Range", RangeResponse.getDefaultInstance());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String command) {
        return etcdctl.run((command + " --cluster").split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint health", "endpoint status", "endpoint hashkv", "defrag"})
    void without_a_majority_it_is_a_failure(String command) {
        majority = false;

        assertThat(run(command)).isOne();
        assertThat(etcdctl.out()).contains(server.endpoint());
        assertThat(etcdctl.err()).contains("member ab (m2)", "no client URL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint health", "endpoint status", "endpoint hashkv", "defrag"})
    void only_etcdctl_leaves_out_a_member_that_has_never_started(String command) {
        assertThat(run(command)).isZero();
        assertThat(etcdctl.err()).isEmpty();

        etcdctl.asMetastore();
        assertThat(run(command)).isOne();
        assertThat(etcdctl.err()).contains("member ab (m2)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoint health", "endpoint status", "endpoint hashkv", "defrag"})
    void no_endpoint_at_all_is_no_success(String command) {
        assertThat(etcdctl.run((command + " --endpoints=").split(" ", -1))).isEqualTo(2);
        assertThat(etcdctl.err()).contains("no available endpoints");
    }
}
