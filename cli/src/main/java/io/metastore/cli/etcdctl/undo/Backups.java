package io.metastore.cli.etcdctl.undo;

import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.etcdctl.versions.BackupVersions;
import io.metastore.undo.store.Past;
import java.util.function.ToIntFunction;

/**
 * Reads the continuous backup that the flags of a command name. That takes the libraries of a
 * member.
 */
public interface Backups extends BackupVersions {

    /** Lets a command use the keys of a point, and returns its exit code. */
    int withKeys(Invocation call, Point point, ToIntFunction<Past> use);
}
