package io.metastore.operator.member;

import io.metastore.operator.manifest.Ports;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Where a member accepts clients.
 *
 * @param target host and port
 * @param tls null if the connection is not encrypted
 */
public record MemberAddress(String target, @Nullable ClusterTls tls) {
    @Override
    public String toString() {
        return target;
    }

    /** The page with the member's metrics, which is never encrypted. */
    URI metrics() {
        String host = target.substring(0, target.lastIndexOf(':'));
        return URI.create("http://" + host + ":" + Ports.METRICS + "/metrics");
    }
}
