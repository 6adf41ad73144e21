package io.metastore.node.kv;

import com.google.protobuf.ByteString;
import io.metastore.command.RequestIdentity;
import io.metastore.jdk.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.zip.CRC32C;

/**
 * Names a write, so that its client can send it again if it got no answer. Users cannot interfere
 * with each other's ids.
 *
 * @param client identifies the client among those of the same user; may be empty
 * @param request identifies the request among those of the client
 * @param content the request as the client sent it. Another content with the same id is a mistake
 *     of the client, which is noticed
 */
public record RequestId(String client, String request, ByteString content) {
    /** Enough that two requests never have the same by accident. */
    private static final int ID_BYTES = 16;

    RequestIdentity identityFor(String user) {
        MessageDigest digest = Digests.sha256();
        for (String part : new String[] {user, client, request}) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
            digest.update(bytes);
        }
        CRC32C checksum = new CRC32C();
        content.asReadOnlyByteBufferList().forEach(checksum::update);
        return RequestIdentity.newBuilder()
                .setId(ByteString.copyFrom(digest.digest(), 0, ID_BYTES))
                .setContent((long) content.size() << Integer.SIZE | checksum.getValue())
                .build();
    }
}
