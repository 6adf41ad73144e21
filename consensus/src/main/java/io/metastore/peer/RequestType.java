package io.metastore.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/**
 * A type of request with the messages that belong to it.
 *
 * @param number identifies the type in frames, from 1 to {@link #NUMBER_MAX}; never changes
 * @param requests reads requests
 * @param answers reads answers
 * @param lane the connection that requests of this type use
 * @param forStrangers whether a process that is not a member may send such a request
 */
public record RequestType<Q extends MessageLite, A extends MessageLite>(
        int number, Parser<Q> requests, Parser<A> answers, Lane lane, boolean forStrangers) {
    static final int NUMBER_MAX = 99;

    /** A connection between two members. */
    public enum Lane {
        /** Requests arrive in the order in which they were sent. */
        ORDERED,
        /** For large messages, which would delay others. */
        BULK
    }

    public RequestType {
        if (number < 1 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("number " + number);
        }
    }

    /** A type that only members may send. */
    public RequestType(int number, Parser<Q> requests, Parser<A> answers, Lane lane) {
        this(number, requests, answers, lane, false);
    }

    /** The same type on another connection. */
    public RequestType<Q, A> on(Lane other) {
        return new RequestType<>(number, requests, answers, other, forStrangers);
    }

    /** Reads a message whose byte fields share the memory of the payload. */
    static <M> M read(Parser<M> parser, ByteString payload) throws InvalidProtocolBufferException {
        CodedInputStream input = payload.newCodedInput();
        input.enableAliasing(true);
        M message = parser.parseFrom(input);
        input.checkLastTagWas(0);
        return message;
    }
}
