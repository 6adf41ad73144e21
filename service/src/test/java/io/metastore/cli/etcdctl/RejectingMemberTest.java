package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.node.access.UnavailableException;
import org.junit.jupiter.api.Test;

/** What a command advises when a member runs, but rejects it. */
class RejectingMemberTest {
    private static String errorOfPut(Status rejection) {
        var kv =
                new KVGrpc.KVImplBase() {
                    @Override
                    public void put(PutRequest request, StreamObserver<PutResponse> to) {
                        to.onError(rejection.asException());
                    }
                };
        try (var server = new CannedServer(kv)) {
            var etcdctl = new EtcdctlRun(server.endpoint());
            assertThat(etcdctl.run("put", "a", "1")).isOne();
            return etcdctl.err();
        }
    }

    @Test
    void a_member_that_waits_for_a_majority_is_not_called_unreachable() {
        var rejection = new UnavailableException(UnavailableException.Reason.RECOVERING);

        assertThat(errorOfPut(Status.UNAVAILABLE.withDescription(rejection.getMessage())))
                .contains("waits for a majority")
                .doesNotContain("cannot reach");
    }

    @Test
    void a_full_member_leads_to_the_setting_that_limits_the_history() {
        assertThat(errorOfPut(EtcdError.NO_SPACE.toStatus()))
                .contains("--auto-compaction-retention");
    }
}
