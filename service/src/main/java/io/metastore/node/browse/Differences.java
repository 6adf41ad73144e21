package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The differences of a range between two revisions, in the order of keys.
 *
 * @param seen the later revision
 * @param next the first key that was not compared, or null if all were
 */
record Differences(
        long seen,
        List<Difference> list,
        List<Restored.LeftOut> leftOut,
        @Nullable ByteString next) {}
