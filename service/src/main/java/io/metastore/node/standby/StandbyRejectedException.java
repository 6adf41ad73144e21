package io.metastore.node.standby;

import java.io.Serial;

/** A change of the mode or an import does not fit the state of the cluster, and had no effect. */
public final class StandbyRejectedException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    StandbyRejectedException(String reason) {
        super(reason, null, false, false);
    }
}
