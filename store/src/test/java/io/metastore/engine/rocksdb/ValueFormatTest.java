package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.engine.Outline;
import io.metastore.engine.values.Pointer;
import io.metastore.engine.values.Pointer.Extent;
import io.metastore.engine.values.ValueFile;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The rows of level 11, which every later release must read. */
final class ValueFormatTest {
    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    @Test
    void a_pointer() {
        byte[] row =
                bytes(
                        "0076616c 00000001 00000002 00000003 01 00000004 00000005 00000006 00000007 00000008 6b");
        var outline = new Outline(ByteString.copyFromUtf8("k"), 8);
        var pointer = new Pointer(1, new Extent(2, 3), true, new Extent(4, 5), 6, 7, outline);

        assertThat(Pointer.of(ByteBuffer.wrap(row))).isEqualTo(pointer);
        assertThat(pointer.toRow()).isEqualTo(row);
    }

    @Test
    void a_run() {
        byte[] key = bytes("76616c7565732f 00000001 00000002");
        byte[] row =
                bytes(
                        "00000003 00000004 0000000000000005 00000006 0000000000000007 00000001 08 090a");

        Run run = Run.of(key, row);

        assertThat(run)
                .extracting(
                        "file",
                        "tenant",
                        "content",
                        "countedBytes",
                        "largestBytes",
                        "deletions",
                        "first",
                        "last")
                .containsExactly(
                        1, 2, new ValueFile.Content(3, 4), 5L, 6, 7L, bytes("08"), bytes("090a"));
        assertThat(run.key()).isEqualTo(key);
        assertThat(run.row()).isEqualTo(row);
    }
}
