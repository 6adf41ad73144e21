package io.metastore.simulation.careless;

import io.metastore.simulation.jvm.Ports;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Network;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.process.Scheduler;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** What the machines of one life share. Time passes only in {@link #await} and {@link #pass}. */
record Site(
        Scheduler scheduler,
        Process world,
        Lane lane,
        Network network,
        Ports ports,
        Path directory) {
    private static final long WALL_MILLIS = 1_700_000_000_000L;
    private static final long LOOK_MILLIS = 5;

    static Site of(Scheduler scheduler, Path directory) {
        var world = new Process(scheduler, "world", 0, () -> {});
        Lane lane = scheduler.lane(world, "administrator");
        var network = new Network(scheduler, world);
        return new Site(
                scheduler, world, lane, network, new Ports(scheduler, network, lane), directory);
    }

    SplittableRandom random() {
        return lane.random();
    }

    <T> T any(List<T> choices) {
        return choices.get(random().nextInt(choices.size()));
    }

    long wallMillis() {
        return WALL_MILLIS + scheduler.nowMillis();
    }

    void pass(long millis) {
        scheduler.runFor(millis);
    }

    /** Returns whether the condition has come true in time. */
    boolean await(long millis, BooleanSupplier condition) {
        for (long waited = 0; waited < millis && !condition.getAsBoolean(); waited += LOOK_MILLIS) {
            pass(LOOK_MILLIS);
        }
        return condition.getAsBoolean();
    }

    /** Counts an act, and writes it to the trace. */
    void act(String what, Object where) {
        scheduler.count(what);
        scheduler.note(world, "ADMINISTRATOR", what + ": " + where);
    }
}
