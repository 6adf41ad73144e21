package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.BackupKey;
import io.metastore.continuous.BucketShelf;
import io.metastore.continuous.DirectoryShelf;
import io.metastore.continuous.Location;
import io.metastore.continuous.Shelf;
import io.metastore.s3.ObjectLocation;
import io.metastore.s3.ObjectStoreException;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the place of a backup, and for its key. */
public final class LocationOptions {
    static final String DESCRIPTION = "A directory or s3://bucket/prefix.";

    /** The work of a command. */
    @FunctionalInterface
    public interface Use<T> {
        T of(Shelf shelf, @Nullable BackupKey key) throws IOException;
    }

    @Mixin final S3Options s3 = new S3Options();

    @Option(
            names = "--key-file",
            paramLabel = "<file>",
            description =
                    "The key that encrypts the backup: 32 random bytes in base64 or"
                            + " hexadecimal.")
    private @Nullable Path keyFile;

    boolean hasKey() {
        return keyFile != null;
    }

    /** Whether a name in S3 has failed as that of a snapshot because it is a location. */
    boolean explains(String name, RuntimeException failure) {
        boolean noObject =
                failure instanceof ToolUsageException
                        || (failure.getCause() instanceof ObjectStoreException e && e.isMissing());
        if (!noObject || !ObjectLocation.isMeant(name)) {
            return false;
        }
        try (Shelf shelf = shelf(name)) {
            return Location.isAt(shelf);
        } catch (IOException | ExplainedFailure | ToolUsageException unknown) {
            return false;
        }
    }

    /** Opens a location, and explains errors to users. */
    public <T> T use(String location, Use<T> use) {
        try (Shelf shelf = shelf(location)) {
            return use.of(shelf, key());
        } catch (IOException e) {
            throw new ToolFailure(location + ": " + Reasons.of(e), e);
        } catch (UncheckedIOException e) {
            throw new ToolFailure(
                    e.getMessage() + ": " + Reasons.of(Objects.requireNonNull(e.getCause())), e);
        } catch (RuntimeException e) {
            throw e instanceof ToolUsageException
                    ? e
                    : SnapshotSource.explained(message -> message, e);
        }
    }

    /** Null without {@code --key-file}. */
    public @Nullable BackupKey key() {
        try {
            return keyFile == null ? null : BackupKey.read(keyFile);
        } catch (IOException e) {
            throw new ToolFailure("cannot read --key-file: " + Reasons.of(e), e);
        }
    }

    /** The caller closes it. */
    public Shelf shelf(String location) {
        if (location.matches("s3://[^/]+(/.*)?")) {
            return new BucketShelf(location.replaceFirst("/+$", "") + "/", s3.open());
        }
        if (location.isEmpty() || location.contains("://")) {
            throw new ToolUsageException(
                    "\"%s\": expected a directory or s3://bucket/prefix".formatted(location));
        }
        if (Files.isRegularFile(Path.of(location))) {
            throw new ToolUsageException(
                    location + " is a file, not the location of a continuous backup");
        }
        return new DirectoryShelf(Path.of(location));
    }
}
