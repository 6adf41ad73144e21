package io.metastore.s3;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The connection to S3. Null values come from the configuration of the AWS tools. Credentials come
 * from the same sources as for these tools: environment variables, files, the container and the
 * machine.
 *
 * @param endpoint the endpoint; AWS by default
 * @param region the region that requests are signed for
 * @param forcePathStyle whether the bucket is part of the path instead of the host name. If null,
 *     this is the case if there is an {@code endpoint}
 */
public record StoreSettings(
        @Nullable URI endpoint, @Nullable String region, @Nullable Boolean forcePathStyle) {

    boolean isPathStyle() {
        return forcePathStyle == null ? endpoint != null : forcePathStyle;
    }
}
