package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.jspecify.annotations.Nullable;

/** The settings of the agent that keeps a continuous backup. Absent durations are the agent's. */
@ValidationRule(
        value = "!has(self.interval) || self.interval" + ContinuousBackup.IS_DURATION,
        message = "interval must be a whole number with the unit s, m, h or d, such as 5s")
@ValidationRule(
        value = "!has(self.baseEvery) || self.baseEvery" + ContinuousBackup.IS_DURATION,
        message = "baseEvery must be a whole number with the unit s, m, h or d, such as 6h")
@ValidationRule(
        value = "!has(self.keep) || self.keep" + ContinuousBackup.IS_DURATION,
        message = "keep must be a whole number with the unit s, m, h or d, such as 7d")
@ValidationRule(
        value = "!has(self.keySecret) || !has(self.unencrypted) || !self.unencrypted",
        message = "set either keySecret or unencrypted, not both")
public record ContinuousBackup(
        @Size(max = 16)
                @JsonPropertyDescription(
                        "How often changes are stored. A disaster loses this much (default: 5s).")
                @Nullable String interval,
        @Size(max = 16) @JsonPropertyDescription("How often a snapshot is stored (default: 6h).")
                @Nullable String baseEvery,
        @Size(max = 16)
                @JsonPropertyDescription("How far back a restore must be possible (default: 7d).")
                @Nullable String keep,
        @Size(min = 1, max = 128)
                @Pattern("^[A-Za-z0-9_][A-Za-z0-9_.-]*$")
                @JsonPropertyDescription(
                        "Directory on the claim or below the prefix (default: the name of the"
                                + " cluster and -continuous).")
                @Nullable String directory,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription(
                        "Secret in the same namespace whose entry backup.key encrypts the backup:"
                                + " 32 random bytes in base64 or hexadecimal. Default: backup.keySecret of a cluster.")
                @Nullable String keySecret,
        @JsonPropertyDescription(
                        "Whether to store all values in the clear. A new backup needs this or a key.")
                @Nullable Boolean unencrypted,
        @JsonPropertyDescription("Resource requests and limits of the agent.")
                @Nullable ResourceRequirements resources,
        @JsonPropertyDescription("Proves regularly that the backup can be restored.")
                @Nullable VerifySpec verify) {

    static final String IS_DURATION = ".matches('^[1-9][0-9]{0,4}[smhd]$')";

    public boolean wantsNoKey() {
        return Boolean.TRUE.equals(unencrypted);
    }

    public VerifySpec verifyOrDefault() {
        return verify == null ? VerifySpec.DEFAULT : verify;
    }

    public ContinuousBackup withDefaultDirectory(String name) {
        return directory == null
                ? new ContinuousBackup(
                        interval, baseEvery, keep, name, keySecret, unencrypted, resources, verify)
                : this;
    }
}
