package io.metastore.undo.objects;

import com.google.protobuf.ByteString;
import java.util.Collection;

/** Removes and adds owner references in the value of a readable object. Any thread. */
public final class OwnerEdits {

    private OwnerEdits() {}

    public static ByteString without(ByteString value, Collection<String> uids) {
        if (uids.isEmpty()) {
            return value;
        }
        ObjectFields<?> object = ObjectFields.of(value);
        object.remove(ObjectFields.Items.OWNERS, uids::contains);
        return object.value();
    }

    /**
     * Gives the present value those references of an earlier one in its format that name these
     * owners.
     */
    public static ByteString with(ByteString now, ByteString then, Collection<String> uids) {
        if (now.equals(without(then, uids))) {
            return then;
        }
        ObjectFields<?> object = ObjectFields.of(now);
        object.take(ObjectFields.of(then), ObjectFields.Items.OWNERS, uids::contains);
        return object.value();
    }
}
