package io.metastore.tracing;

import java.net.URI;
import java.util.Map;

/**
 * Which spans go where.
 *
 * @param collector serves OTLP over gRPC
 * @param resource the attributes of the process, such as {@code service.name}
 * @param member the name of this member
 * @param perMillion how many requests are sampled of those whose caller has not decided that
 */
public record TracingSettings(
        URI collector, Map<String, String> resource, String member, int perMillion) {
    public TracingSettings {
        resource = Map.copyOf(resource);
    }
}
