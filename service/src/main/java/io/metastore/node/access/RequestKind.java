package io.metastore.node.access;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;

/** What a request asks of a member. {@link MemberGate} decides by it. */
public enum RequestKind {
    /** How the member is, and the sign-in that is needed to ask for that. */
    STATUS,
    /** What an operator needs to find a wrong member and to replace it. */
    REPAIR,
    /** Reads the data of this member as it is: a serializable read or a backup. */
    LOCAL_READ,
    /** Any other request that changes no data, including watches. */
    READ,
    /** Any other request. */
    WRITE;

    /** The kind of a read of keys. */
    public static RequestKind ofRead(boolean serializable) {
        return serializable ? LOCAL_READ : READ;
    }

    /** The kind of a request that changes nothing. */
    public static RequestKind ofRead(Message request) {
        if (request instanceof RangeRequest range) {
            return ofRead(range.getSerializable());
        }
        return request instanceof TxnRequest ? READ : RequestRow.of(request).kind();
    }
}
