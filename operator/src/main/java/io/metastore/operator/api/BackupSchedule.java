package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The backups of a cluster: scheduled, continuous or both. */
@ValidationRule(value = BackupPlace.ONE_PLACE, message = BackupPlace.ONE_PLACE_MESSAGE)
@ValidationRule(
        value = "has(self.schedule) || has(self.continuous)",
        message = "set schedule, continuous or both")
public record BackupSchedule(
        @Size(min = 9, max = 128)
                @Pattern(CronFields.PATTERN)
                @JsonPropertyDescription(
                        "Cron schedule in UTC: minute, hour, day of month, month, day of week.")
                @Nullable String schedule,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription("Persistent volume claim to store the backups on.")
                @Nullable String claimName,
        @JsonPropertyDescription("S3 bucket to store the backups in, instead of a claim.")
                @Nullable S3Storage s3,
        @Min(1)
                @Max(100)
                @Default("7")
                @JsonPropertyDescription("Number of complete backups to keep.")
                @Nullable Integer keep,
        @JsonPropertyDescription(
                        "Keeps every change, so that any second can be restored; {} is enough.")
                @Nullable ContinuousBackup continuous,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription(
                        "Secret in the same namespace whose entry backup.key encrypts all new backups of the cluster: 32 random bytes in base64 or hexadecimal. Default: continuous.keySecret.")
                @Nullable String keySecret)
        implements BackupPlace {

    private static final int KEEP = 7;

    public int keepOrDefault() {
        return keep == null ? KEEP : keep;
    }
}
