package io.metastore.cli.etcdctl.versions;

import io.metastore.cli.command.Invocation;
import io.metastore.undo.versions.VersionReader;
import java.time.Instant;

/** The versions in the continuous backup that the flags of a command name. */
public interface BackupVersions {
    /** Adds the bases and changes that a reader's span needs, the oldest first. */
    void readVersions(Invocation call, VersionReader reader);

    /** The revision at the end of a second. */
    long revisionAt(Invocation call, Instant second);
}
