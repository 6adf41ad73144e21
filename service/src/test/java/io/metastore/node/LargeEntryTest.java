package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A deletion that takes longer to apply than the two minutes for which this member's writes wait.
 */
final class LargeEntryTest {
    private static final int KEYS = 24_000;

    /** So many go at once, and show that the entry is large. */
    private static final int QUICK_KEYS = 8_000;

    private final Engine engine = new MemoryEngine();
    private IntUnaryOperator millisOfKey = key -> 0;
    private int deletedKeys;
    private final VirtualMember member = new VirtualMember(slowly(Engine.class, engine));
    private final Tenant tenant = member.node.tenant();

    @Test
    void it_gets_its_response_while_it_advances_and_so_does_the_write_behind_it() {
        var deletion = deleteAll(key -> key > QUICK_KEYS ? 10 : 0);
        var behind = VirtualMember.put(tenant, "behind", 1);

        assertThat(member.await(deletion).getDeleted()).isEqualTo(KEYS);
        assertThat(member.await(behind).hasHeader()).isTrue();
        assertThat(member.nowMillis()).isGreaterThan(150_000);
    }

    @Test
    void it_times_out_when_it_stands_still() {
        var deletion = deleteAll(key -> key == KEYS - 1 ? 125_000 : 0);

        assertThatThrownBy(() -> member.await(deletion)).hasMessage(EtcdError.TIMEOUT.message());
    }

    private CompletionStage<DeleteRangeResponse> deleteAll(IntUnaryOperator millis) {
        IntStream.range(0, KEYS).forEach(key -> VirtualMember.put(tenant, "k" + key, 1));
        member.passMillis(0);
        millisOfKey = millis;
        var request =
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setRangeEnd(ByteString.copyFromUtf8("l"));
        var deletion = tenant.kv().deleteRange(request.build(), VirtualMember.client(tenant));
        // A worker measures it first.
        member.timer.runDue();
        return deletion;
    }

    /** Lets time pass, and the member's timers run, whenever a batch deletes a key. */
    private <T> T slowly(Class<T> type, T real) {
        return Reflection.newProxy(
                type,
                (proxy, method, arguments) -> {
                    if (method.getName().startsWith("delete") && arguments[0] == Keyspace.LATEST) {
                        member.timer.passMillis(millisOfKey.applyAsInt(++deletedKeys));
                    }
                    Object result = method.invoke(real, arguments);
                    return result instanceof WriteBatch batch
                            ? slowly(WriteBatch.class, batch)
                            : result;
                });
    }
}
