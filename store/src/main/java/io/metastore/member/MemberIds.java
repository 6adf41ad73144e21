package io.metastore.member;

import io.metastore.jdk.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/**
 * Derives the 64-bit ids of members and clusters. As in etcd, they are the first eight bytes of a
 * SHA-1 digest, so the same flags lead to the same ids.
 */
public final class MemberIds {
    private MemberIds() {}

    /** The id of an initial member, from its peer URLs and the cluster token. */
    public static long memberId(Collection<String> peerUrls, String clusterToken) {
        StringBuilder text = new StringBuilder();
        peerUrls.stream().sorted().forEach(text::append);
        text.append(clusterToken);
        return digest(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The id of a member that is added to a running cluster at {@code unixSeconds}. */
    public static long addedMemberId(Collection<String> peerUrls, long unixSeconds) {
        return memberId(peerUrls, Long.toString(unixSeconds));
    }

    /** The id of a cluster, from the ids of its initial members. */
    public static long clusterId(Collection<Long> memberIds) {
        List<Long> ascending = memberIds.stream().sorted(Long::compareUnsigned).toList();
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * ascending.size());
        ascending.forEach(bytes::putLong);
        return digest(bytes.array());
    }

    private static long digest(byte[] bytes) {

        return ByteBuffer.wrap(Digests.of("SHA-1").digest(bytes)).getLong();
    }
}
