package io.metastore.engine.values;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The newest committed records of one tenant, as far as they are in memory. */
@FunctionalInterface
public interface LiveVersions {
    /** Never waits for the disk. The caller must not modify the bytes. */
    @Nullable ByteBuffer of(ByteString userKey);
}
