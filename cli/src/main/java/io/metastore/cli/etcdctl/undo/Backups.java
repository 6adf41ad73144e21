package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.kv.Point;
import io.metastore.cli.flags.Flag;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Reads the continuous backup that the flags of a command name. That takes the libraries of a
 * member.
 */
public interface Backups {
    List<Flag> FLAGS =
            List.of(
                    Flag.text(
                            "backup",
                            "",
                            "A continuous backup for what is compacted: a directory or s3://bucket/prefix."),
                    Flag.text("key-file", "", "The key of that backup."),
                    Flag.integer("timeline", 0, "Its timeline, if several have the revision."),
                    Flag.text("work-dir", "", "Where it is unpacked (default: TMPDIR or /tmp)."),
                    Flag.text("s3-endpoint", "", "URL of an S3 service other than AWS."),
                    Flag.text("s3-region", "", "Region of the bucket."),
                    Flag.bool("s3-force-path-style", "Put the bucket name in the URL path."));

    /** Adds the changes up to a revision, the newest first, until the list is full. */
    void readLatest(Invocation call, ByteString prefix, long upTo, LatestChanges list);

    /** Lets a command use the keys of a point, any number of times, and returns its exit code. */
    int withKeys(
            Invocation call,
            ByteString prefix,
            Point point,
            ToIntFunction<Supplier<Iterator<KeyValue>>> use);
}
