package io.metastore.cli.etcdctl.production;

import io.metastore.cli.flags.Arguments;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a listing of a continuous backup shows.
 *
 * @param end empty if nothing can be restored
 * @param undecided the question to the user, if a timeline is held
 */
public record BackupFacts(Optional<End> end, List<String> damage, Optional<String> undecided) {
    /**
     * The newest point that can be restored.
     *
     * @param interval how often its agent writes
     */
    public record End(long clusterId, long revision, Instant time, Duration interval) {}

    /** Lists a backup. That takes the libraries of a member. */
    @FunctionalInterface
    public interface Source {
        /**
         * Lists a location.
         *
         * @param flags have the key, and the settings for S3
         */
        BackupFacts read(String location, Arguments flags);
    }
}
