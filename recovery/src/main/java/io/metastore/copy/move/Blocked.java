package io.metastore.copy.move;

import io.metastore.text.ExplainedFailure;

/** A switch or a move has stopped where no cluster may take writes, until a person goes on. */
public final class Blocked extends ExplainedFailure {
    private static final long serialVersionUID = 1L;

    public Blocked(String message) {
        super(message);
    }
}
