package io.metastore.continuous;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import io.metastore.feed.Changes;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A segment that has been read and checked.
 *
 * @param sha256 the checksum at the end of its file
 * @param body the compressed changes
 */
public record Segment(SegmentHeader header, ByteString sha256, ByteString body) {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Unpacks the body. */
    public List<Changes> changes() throws IOException {
        List<Changes> steps = new ArrayList<>();
        try (var unpacked = new GZIPInputStream(body.newInput(), BUFFER_BYTES)) {
            // One buffer for all: parseDelimitedFrom allocates one for each message.
            var in = CodedInputStream.newInstance(unpacked, BUFFER_BYTES);
            while (!in.isAtEnd()) {
                steps.add(
                        in.readMessage(Changes.parser(), ExtensionRegistryLite.getEmptyRegistry()));
                in.resetSizeCounter();
            }
        }
        return steps;
    }
}
