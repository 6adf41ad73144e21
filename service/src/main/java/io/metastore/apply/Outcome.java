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
}
