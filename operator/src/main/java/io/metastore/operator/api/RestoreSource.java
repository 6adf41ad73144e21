package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The backup that a new cluster is created from. */
@ValidationRule(value = BackupPlace.ONE_PLACE, message = BackupPlace.ONE_PLACE_MESSAGE)
@ValidationRule(
        value = "!(has(self.toTime) && has(self.toRevision))",
        message = "set either toTime or toRevision, not both")
@ValidationRule(
        value = "!has(self.toTime) || self.toTime.matches('" + RestoreSource.TIME + "')",
        message = "toTime must have a date and a zone, such as 2027-01-05T09:41:07Z")
public record RestoreSource(
        @Size(min = 1, max = 253)
                @JsonPropertyDescription("Persistent volume claim that contains the backup.")
                @Nullable String claimName,
        @JsonPropertyDescription("S3 bucket that contains the backup, instead of a claim.")
                @Nullable S3Storage s3,
        @Required
                @Size(min = 1, max = 255)
                @Pattern("^[A-Za-z0-9_][A-Za-z0-9_./-]*$")
                @JsonPropertyDescription(
                        "File name of the backup, or directory of a continuous backup.")
                @Nullable String file,
        @Size(max = 40)
                @JsonPropertyDescription(
                        "Time to restore from a continuous backup, such as 2027-01-05T09:41:07Z"
                                + " (default: the newest).")
                @Nullable String toTime,
        @Min(1) @JsonPropertyDescription("Revision to restore, instead of a time.")
                @Nullable Long toRevision,
        @Min(1)
                @JsonPropertyDescription(
                        "Timeline to restore. Needed while the backup holds an earlier"
                                + " history of the cluster, or if several have the revision.")
                @Nullable Long timeline,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription("Secret whose entry backup.key has encrypted the backup.")
                @Nullable String keySecret)
        implements BackupPlace {

    /** RFC 3339. Any other form would depend on when and where the job runs. */
    static final String TIME =
            "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])"
                    + "T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]([.][0-9]+)?"
                    + "(Z|[+-][01][0-9]:[0-5][0-9])$";
}
