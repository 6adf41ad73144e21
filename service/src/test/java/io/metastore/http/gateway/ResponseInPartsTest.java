package io.metastore.http.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.message.ResponsePart;
import io.metastore.message.ResponseParts;
import io.metastore.node.kv.ListingTail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A response in parts has the bytes and the JSON of the whole one, wherever it is cut. */
final class ResponseInPartsTest {
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder().setRevision(7).build();

    private final List<Long> gapBytes = new ArrayList<>();
    private final List<ListingTail.Piece> pieces = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void of_a_range(int keysInHead) throws IOException {
        assertSame(range(3), cut(range(3), keysInHead));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void of_a_txn(int keysInHead) throws IOException {
        TxnResponse.Builder whole = TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true);
        TxnResponse.Builder head = whole.clone();
        for (int keys : new int[] {1, 4, 0, 200, 2}) {
            whole.addResponsesBuilder().setResponseRange(range(keys));
            head.addResponsesBuilder()
                    .setResponseRange(cut(range(keys), Math.min(keys, keysInHead)));
            whole.addResponsesBuilder()
                    .getResponseTxnBuilder()
                    .addResponsesBuilder()
                    .setResponseRange(range(keys));
            head.addResponsesBuilder()
                    .getResponseTxnBuilder()
                    .addResponsesBuilder()
                    .setResponseRange(cut(range(keys), Math.min(keys, keysInHead)));
        }

        assertSame(whole.build(), head.build());
    }

    private static RangeResponse range(int keys) {
        var range =
                RangeResponse.newBuilder().setHeader(HEADER).setMore(keys > 2).setCount(2L * keys);
        for (int i = 0; i < keys; i++) {
            range.addKvsBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + i))
                    .setVersion(1)
                    .setValue(ByteString.copyFromUtf8("{\"version\":\"-1\"}".repeat(i)));
        }
        return range.build();
    }

    /** Returns the head of a range, and notes its other keys as pieces of two. */
    private RangeResponse cut(RangeResponse range, int keysInHead) {
        var keys = range.getKvsList();
        for (int from = keysInHead; from < keys.size(); from += 2) {
            int to = Math.min(keys.size(), from + 2);
            pieces.add(
                    new ListingTail.Piece(
                            RangeResponse.newBuilder().addAllKvs(keys.subList(from, to)).build(),
                            to == keys.size()));
        }
        RangeResponse head =
                range.toBuilder().clearKvs().addAllKvs(keys.subList(0, keysInHead)).build();
        gapBytes.add((long) range.getSerializedSize() - head.getSerializedSize());
        return head;
    }

    private void assertSame(Message whole, Message head) throws IOException {
        var cutter = new ResponseParts();
        ResponsePart.Head first = cutter.head(head, gapBytes);
        List<ResponsePart> parts = new ArrayList<>(List.of(first));
        pieces.forEach(piece -> parts.add(cutter.keys(piece)));
        byte[] bytes = new byte[Math.toIntExact(first.responseBytes())];
        var output = CodedOutputStream.newInstance(bytes);
        var json = new PartsJson();
        var text = new StringBuilder();
        for (ResponsePart part : parts) {
            part.encoded().content().writeTo(output);
            text.append(json.print(part).toString());
        }

        assertThat(bytes).isEqualTo(whole.toByteArray());
        assertThat(text.toString()).isEqualTo(MessageJson.print(whole));
    }
}
