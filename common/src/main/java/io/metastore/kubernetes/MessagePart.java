package io.metastore.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Parses some fields of a message and skips the others, which is many times faster. Unknown fields
 * are kept.
 */
public final class MessagePart {
    private MessagePart() {}

    static Message parse(Descriptor type, ByteString message, FieldTree wanted) throws IOException {
        DynamicMessage.Builder part = DynamicMessage.newBuilder(type);
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        for (int start = 0; !in.isAtEnd(); start = in.getTotalBytesRead()) {
            int tag = in.readTag();
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            FieldTree below = field == null ? null : wantedOf(field, wanted);
            if (field != null && below != null && !below.isWhole() && hasParts(field, tag)) {
                Message inner = parse(field.getMessageType(), in.readBytes(), below);
                if (field.isRepeated()) {
                    part.addRepeatedField(field, inner);
                } else {
                    part.setField(field, inner);
                }
            } else if (field != null && below != null && !below.isWhole() && isEntry(field, tag)) {
                if (below.child(firstTwoFields(in.readBytes())[0].toStringUtf8()) != null) {
                    merge(part, message.substring(start, in.getTotalBytesRead()));
                }
            } else if (field != null && below != null && isText(field, tag)) {
                part.setField(field, in.readString());
            } else if (!in.skipField(tag)) {
                throw new InvalidProtocolBufferException("a group ends that has not begun");
            } else if (below != null || field == null) {
                merge(part, message.substring(start, in.getTotalBytesRead()));
            }
        }
        return part.buildPartial();
    }

    private static void merge(DynamicMessage.Builder part, ByteString field) throws IOException {
        part.mergeFrom(field, ExtensionRegistryLite.getEmptyRegistry());
    }

    private static boolean isEntry(FieldDescriptor field, int tag) {
        return field.isMapField() && isDelimited(tag);
    }

    private static boolean isDelimited(int tag) {
        return WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    private static boolean isText(FieldDescriptor field, int tag) {
        return field.getJavaType() == JavaType.STRING && !field.isRepeated() && isDelimited(tag);
    }

    private static @Nullable FieldTree wantedOf(FieldDescriptor field, FieldTree wanted) {
        return Schema.rule(field) == Schema.Rule.INLINE
                ? wanted
                : wanted.child(field.getJsonName());
    }

    /** Whether the names of the field's own fields are those of its JSON. */
    private static boolean hasParts(FieldDescriptor field, int tag) {
        return field.getJavaType() == JavaType.MESSAGE
                && isDelimited(tag)
                && !field.isMapField()
                && !SpecialTypes.isOne(field.getMessageType());
    }

    /** The bytes of the fields 1 and 2 of a message; empty for one that is missing. */
    public static ByteString[] firstTwoFields(ByteString message) throws IOException {
        ByteString[] fields = {ByteString.EMPTY, ByteString.EMPTY};
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        while (!in.isAtEnd()) {
            int tag = in.readTag();
            int number = WireFormat.getTagFieldNumber(tag);
            if (number <= 2 && isDelimited(tag)) {
                fields[number - 1] = in.readBytes();
            } else if (!in.skipField(tag)) {
                throw new InvalidProtocolBufferException("a group ends that has not begun");
            }
        }
        return fields;
    }
}
