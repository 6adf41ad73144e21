package io.metastore.message;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.List;

/** Bytes in protobuf's encoding, which are only written when they are sent. */
public record Encoded(int size, Encoded.Content content) {
    /** Writes the bytes. Any thread. */
    @FunctionalInterface
    public interface Content {
        void writeTo(CodedOutputStream output) throws IOException;
    }

    public static Encoded of(MessageLite message) {
        return new Encoded(message.getSerializedSize(), message::writeTo);
    }

    /** The beginning of a field whose content has this size. */
    static Encoded fieldStart(int field, long contentBytes) {
        return new Encoded(
                CodedOutputStream.computeUInt64Size(field, contentBytes),
                output -> {
                    output.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                    output.writeUInt64NoTag(contentBytes);
                });
    }

    /** Several, one after the other. */
    static Encoded join(List<Encoded> parts) {
        List<Encoded> all = List.copyOf(parts);
        return new Encoded(
                all.stream().mapToInt(Encoded::size).sum(),
                output -> {
                    for (Encoded part : all) {
                        part.content.writeTo(output);
                    }
                });
    }
}
