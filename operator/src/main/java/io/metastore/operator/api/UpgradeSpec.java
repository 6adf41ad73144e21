package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/** How an upgrade to a program with a higher level ends. */
public record UpgradeSpec(
        @Default("Manual")
                @JsonPropertyDescription(
                        "When the operator raises the level after all members run a newer program:"
                                + " never (Manual), AfterOneDay or Immediately. Members cannot go"
                                + " back to the older program afterwards.")
                @Nullable UpgradeFinish finish) {}
