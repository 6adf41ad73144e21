package io.metastore.node.standby;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.StandbyState;
import org.junit.jupiter.api.Test;

final class StandbyServiceTest {
    @Test
    void a_revision_may_take_an_eighth_of_the_heap() {
        var state = StandbyState.newBuilder().setWaitingBytes(32 << 20).build();
        var part = ImportRequest.newBuilder().setData(ByteString.copyFromUtf8("x")).build();

        assertThatCode(() -> StandbyService.requireRoom(state, part, 257 << 20))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> StandbyService.requireRoom(state, part, 256 << 20))
                .hasMessageContaining("larger than 32 MiB");
    }
}
