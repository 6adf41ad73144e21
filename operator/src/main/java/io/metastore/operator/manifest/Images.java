package io.metastore.operator.manifest;

import io.metastore.operator.api.ClusterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The default image for clusters.
 *
 * @param repository without a tag
 * @param version default tag
 * @param pinned replaces the image of every specification
 */
public record Images(String repository, String version, @Nullable String pinned) {
    public Images(String repository, String version) {
        this(repository, version, null);
    }

    public Images pinnedTo(@Nullable String image) {
        return new Images(repository, version, image);
    }

    /** Whether the image is the one that comes with the operator. */
    public boolean isDefault(String image) {
        return image.equals(repository + ":" + version);
    }

    public String of(ClusterSpec spec) {
        if (pinned != null) {
            return pinned;
        }
        if (spec.image() != null) {
            return spec.image();
        }
        return repository + ":" + (spec.version() == null ? version : spec.version());
    }
}
