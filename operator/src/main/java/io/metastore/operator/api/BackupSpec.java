package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Which cluster to back up, and where to store the backup. */
@ValidationRule(
        value = "self == oldSelf",
        message = "a backup cannot be changed; create another one")
@ValidationRule(value = BackupPlace.ONE_PLACE, message = BackupPlace.ONE_PLACE_MESSAGE)
public record BackupSpec(
        @Required
                @Size(min = 1, max = MetaStoreCluster.NAME_LENGTH_MAX)
                @JsonPropertyDescription("Name of the cluster to back up, in the same namespace.")
                @Nullable String clusterName,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription("Persistent volume claim to store the backup on.")
                @Nullable String claimName,
        @JsonPropertyDescription("S3 bucket to store the backup in, instead of a claim.")
                @Nullable S3Storage s3,
        @Size(min = 1, max = 128)
                @Pattern("^[A-Za-z0-9_][A-Za-z0-9_.-]*$")
                @JsonPropertyDescription(
                        "File name of the backup. The backup fails if the file exists, unless overwrite is set. Default: a unique name.")
                @Nullable String file,
        @JsonPropertyDescription("Whether to replace the file if it exists. Default: false.")
                @Nullable Boolean overwrite,
        @Size(min = 1, max = 253)
                @JsonPropertyDescription(
                        "Secret in the same namespace whose entry backup.key encrypts the backup: 32 random bytes in base64 or hexadecimal. Default: the key in spec.backup of the cluster.")
                @Nullable String keySecret)
        implements BackupPlace {}
