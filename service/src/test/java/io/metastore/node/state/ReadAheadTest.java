package io.metastore.node.state;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.apply.EntryEncoder;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReadAheadTest {
    private final List<String> reads = new ArrayList<>();
    private boolean slow = true;
    private final ReadAhead readAhead = new ReadAhead(engine(), Runnable::run);

    private Engine engine() {
        return (Engine)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Engine.class},
                        (self, method, arguments) -> {
                            if (arguments == null) {
                                return slow;
                            }
                            reads.add(
                                    method.getName()
                                            + " "
                                            + new String(
                                                    (byte[]) arguments[arguments.length - 1],
                                                    ISO_8859_1));
                            return null;
                        });
    }

    @Test
    void the_keys_of_an_update_are_read_once_and_in_their_tenant() {
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder().setKey(ByteString.copyFromUtf8("pod"));
        txn.addSuccessBuilder().setRequestPut(put("pod"));

        readAhead.appended(
                entry(
                        Command.newBuilder().setTxn(txn),
                        Command.newBuilder().setTenant(65).setPut(put("own"))));

        assertThat(reads)
                .containsExactly(
                        "get pod", "getMetadata pod", "get \0\0\0Aown", "getMetadata \0\0\0Aown");
    }

    @Test
    void nothing_is_read_from_a_fast_disk_or_for_a_damaged_entry() {
        readAhead.appended(new byte[1]);
        slow = false;
        readAhead.appended(entry(Command.newBuilder().setPut(put("pod"))));

        assertThat(reads).isEmpty();
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private static byte[] entry(Command.Builder... commands) {
        return EntryEncoder.encode(
                1, 1, Stream.of(commands).map(command -> command.build().toByteArray()).toList());
    }
}
