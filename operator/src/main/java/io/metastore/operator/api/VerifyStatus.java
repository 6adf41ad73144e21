package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The latest verification of a continuous backup that has ended. */
public record VerifyStatus(
        @JsonPropertyDescription("When it ended.") @Nullable String finishedAt,
        @JsonPropertyDescription("Why it failed; absent if it passed.") @Nullable String failure,
        @JsonPropertyDescription("When a verification last passed.") @Nullable String passedAt) {}
