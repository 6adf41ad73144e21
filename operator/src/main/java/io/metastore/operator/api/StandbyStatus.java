package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** How far a standby is behind its primary. */
public record StandbyStatus(
        @JsonPropertyDescription(
                        "Empty, Loading, Standby or Primary. It stays when members are unreachable.")
                @Nullable Mode mode,
        @JsonPropertyDescription("Client URLs of the primary.") @Nullable String primary,
        @JsonPropertyDescription("Age of the newest moment of the primary that the standby has.")
                @Nullable Double lagSeconds,
        @JsonPropertyDescription("Revisions that the standby lacks, as far as the follower knows.")
                @Nullable Long lagRevisions,
        @JsonPropertyDescription("The value of spec.standby.promote that has had its turn.")
                @Nullable Promotion handled) {}
