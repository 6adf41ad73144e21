package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The tenants of a cluster besides default. */
public record TenantNumbers(
        int total,
        @JsonPropertyDescription("Those that are standbys, and reject writes.") int standbys,
        @JsonPropertyDescription("Those that serve nobody until they are restored.")
                int awaitingData) {}
