package io.metastore.cli.etcdctl.versions;

import io.metastore.cli.command.Invocation;
import io.metastore.undo.versions.VersionReader;
import java.time.Instant;
import java.util.List;

/**
 * The versions in the continuous backup that the flags of a command name. The timeline 0 stands for
 * the one that fits best.
 */
public interface BackupVersions {

    /**
     * A part of the backup in which each revision has one meaning. The next one begins when the
     * cluster is restored or replaced.
     */
    record Timeline(long number, long firstRevision, Instant first, Instant last) {}

    /** Adds the bases and changes that a reader's span needs, the oldest first. */
    void readVersions(Invocation call, long timeline, VersionReader reader);

    /** The revision at the end of a second. */
    long revisionAt(Invocation call, long timeline, Instant second);

    /** The oldest first; at least one. */
    List<Timeline> timelines(Invocation call);

    /** Whether the cluster goes on from the newest timeline. */
    boolean isContinued(Invocation call);
}
