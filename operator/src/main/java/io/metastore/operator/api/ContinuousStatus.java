package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** What the continuous backup of a cluster can restore. */
public record ContinuousStatus(
        @JsonPropertyDescription("Location: pvc://claim/directory or s3://bucket/prefix.")
                @Nullable String location,
        @JsonPropertyDescription("The latest time that restore.toTime is known to accept.")
                @Nullable String restorableUntil,
        @JsonPropertyDescription("The latest verification that has ended.")
                @Nullable VerifyStatus verification) {}
