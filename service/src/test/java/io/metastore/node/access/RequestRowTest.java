package io.metastore.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.grpc.interceptor.CallRules;
import io.quarkus.grpc.reflection.service.ReflectionServiceV1;
import io.quarkus.grpc.reflection.service.ReflectionServiceV1alpha;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestRowTest {
    @Test
    void a_message_without_a_row_is_refused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> RequestRow.of(PutResponse.getDefaultInstance()))
                .withMessageContaining(PutResponse.class.getName());
    }

    @Test
    void messages_of_the_same_name_do_not_share_a_row() {
        assertThat(RequestRow.of(PutRequest.getDefaultInstance())).isEqualTo(RequestRow.PUT);
        assertThat(RequestRow.of(io.metastore.api.raftkv.PutRequest.getDefaultInstance()))
                .isEqualTo(RequestRow.RAFT_KV_PUT);
    }

    @Test
    void both_versions_of_reflection_have_a_row() {
        var current = new ReflectionServiceV1(List.of()).bindService();
        var alpha = new ReflectionServiceV1alpha(List.of()).bindService();

        for (var service : List.of(current, alpha)) {
            assertThat(service.getServiceDescriptor().getMethods())
                    .extracting(CallRules::typeOf)
                    .containsExactly(RequestRow.SERVER_REFLECTION);
        }
    }
}
