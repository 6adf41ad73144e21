package io.metastore.continuous;

import com.google.protobuf.ByteString;
import io.metastore.feed.Changes;
import io.metastore.feed.SegmentHeader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;

/**
 * A segment that has been read and checked.
 *
 * @param sha256 the checksum at the end of its file
 * @param body the compressed changes
 */
public record Segment(SegmentHeader header, ByteString sha256, ByteString body) {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Passes on the changes until the visitor returns false. Returns whether it never did. */
    boolean visit(Predicate<Changes> visitor) throws IOException {
        try (var in =
                new BufferedInputStream(
                        new GZIPInputStream(body.newInput(), BUFFER_BYTES), BUFFER_BYTES)) {
            for (Changes next = Changes.parseDelimitedFrom(in);
                    next != null;
                    next = Changes.parseDelimitedFrom(in)) {
                if (!visitor.test(next)) {
                    return false;
                }
            }
            return true;
        }
    }
}
