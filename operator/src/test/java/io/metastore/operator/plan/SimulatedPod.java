package io.metastore.operator.plan;

import java.util.OptionalLong;

/** A pod of {@link SimulatedCluster}, and the process in it. */
final class SimulatedPod {
    final int ordinal;
    final String uid;
    final String template;
    JoinList told;
    boolean serving;
    boolean failed;
    boolean nodeLost;
    boolean terminating;
    OptionalLong withoutData = OptionalLong.empty();
    int roundsServed;

    /** Its member responds, but stores nothing. */
    boolean stalled;

    SimulatedPod(int ordinal, String uid, String template, JoinList told) {
        this.ordinal = ordinal;
        this.uid = uid;
        this.template = template;
        this.told = told;
    }
}
