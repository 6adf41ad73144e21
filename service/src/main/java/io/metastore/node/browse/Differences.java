package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.plan.AddressGuard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The differences of a range between two revisions, in the order of keys.
 *
 * @param seen the later revision
 * @param restricted whether keys were passed over that the caller may not read or write
 * @param next the first key that was not compared, or null if all were
 */
record Differences(
        long seen,
        List<Difference> list,
        List<Restored.LeftOut> leftOut,
        List<Advice> advice,
        boolean restricted,
        AddressGuard guard,
        @Nullable ByteString next) {}
