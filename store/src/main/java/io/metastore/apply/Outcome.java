package io.metastore.apply;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;

/** The result of one command. */
public sealed interface Outcome {
    /** The command was applied, and this is its response. */
    record Answered(Message response) implements Outcome {}

    /** The command was applied, but its response is too large to send. */
    record TooLarge() implements Outcome {}

    /** The command was rejected and changed nothing. */
    record Refused(EtcdError error) implements Outcome {}

    /** The command changed nothing, because only the primary at these URLs carries it out. */
    record NotPrimary(String primary) implements Outcome {}

    /** The command changed nothing, because it needs more room than its proposer has seen. */
    record OverAllowance(long costBytes) implements Outcome {}

    /** Whether the command was rejected for its content or its size. */
    default boolean isRefusal() {
        return this instanceof Refused || this instanceof OverAllowance;
    }
}
