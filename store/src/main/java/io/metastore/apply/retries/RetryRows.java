package io.metastore.apply.retries;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.command.RememberedRequest;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of META for remembered requests:
 *
 * <ul>
 *   <li>{@code request/} and an id: the {@link RememberedRequest}.
 *   <li>{@code request-order/} and a number of 8 bytes: the id that was added with this number.
 *   <li>{@code requests}: the {@link Extent} of the two.
 *   <li>{@code requests-forgotten}: in a tenant, the lease clock of the last request that was
 *       forgotten early.
 * </ul>
 */
final class RetryRows {
    static final byte[] EXTENT = "requests".getBytes(US_ASCII);
    static final byte[] FORGOTTEN = "requests-forgotten".getBytes(US_ASCII);
    private static final byte[] REQUEST = "request/".getBytes(US_ASCII);
    private static final byte[] ORDER = "request-order/".getBytes(US_ASCII);

    private RetryRows() {}

    /**
     * Which numbers are in use, without gaps, and how large the remembered requests are.
     *
     * @param first the oldest number
     * @param next the number of the next request
     * @param bytes the size of all remembered requests
     */
    record Extent(long first, long next, long bytes) {
        static Extent read(View view) {
            byte[] row = view.get(Keyspace.META, EXTENT);
            if (row == null) {
                return new Extent(0, 0, 0);
            }
            ByteBuffer fields = ByteBuffer.wrap(row);
            return new Extent(fields.getLong(), fields.getLong(), fields.getLong());
        }

        byte[] toRow() {
            return ByteBuffer.allocate(3 * Long.BYTES)
                    .putLong(first)
                    .putLong(next)
                    .putLong(bytes)
                    .array();
        }
    }

    static byte[] requestKey(ByteString id) {
        return ByteBuffer.allocate(REQUEST.length + id.size())
                .put(REQUEST)
                .put(id.asReadOnlyByteBuffer())
                .array();
    }

    static byte[] orderKey(long number) {
        return ByteBuffer.allocate(ORDER.length + Long.BYTES).put(ORDER).putLong(number).array();
    }

    static @Nullable RememberedRequest request(View view, ByteString id) {
        byte[] row = view.get(Keyspace.META, requestKey(id));
        try {
            return row == null ? null : RememberedRequest.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new EngineException("a remembered request is damaged", e);
        }
    }
}
