package io.metastore.operator.api;

import org.jspecify.annotations.Nullable;

/** The location of backups: either a claim or S3. The schema enforces that exactly one is set. */
public sealed interface BackupPlace
        permits BackupSchedule, BackupSpec, RestoreSource, StandbyBackup {
    /** The schema's rule for such locations. */
    String ONE_PLACE = "has(self.claimName) != has(self.s3)";

    String ONE_PLACE_MESSAGE = "set either claimName or s3";

    @Nullable String claimName();

    @Nullable S3Storage s3();

    /** The location of a file, as shown to users. */
    default String location(String file) {
        S3Storage bucket = s3();
        return bucket == null ? "pvc://%s/%s".formatted(claimName(), file) : bucket.address(file);
    }
}
