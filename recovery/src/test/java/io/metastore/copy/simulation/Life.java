package io.metastore.copy.simulation;

import static io.metastore.copy.simulation.Stage.DAY;
import static io.metastore.copy.simulation.Stage.MINUTE;
import static io.metastore.copy.simulation.Stage.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hours or days of a backup and a standby, with faults at random. Now and then, all is well for a
 * while.
 */
final class Life {
    private static final long STORM_MILLIS = 20 * MINUTE;

    /** The longest fault, the longest pause between attempts at a snapshot, and a minute. */
    private static final long CALM_MILLIS = 9 * MINUTE;

    private static final String REMEDY = "start the standby with empty data directories";

    private final Stage stage;
    private final World world;
    private final Source source;
    private final Bucket bucket;

    /** Null for etcd. */
    private final @Nullable Tenancy tenancy;

    private final Invariants invariants;
    private final List<Service> agents = new ArrayList<>();
    private final List<Service> followers = new ArrayList<>();
    private final Map<String, Runnable> faults = new LinkedHashMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private @Nullable Path saved;
    private long quietUntil;

    private Life(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.source = stage.source;
        this.bucket = stage.bucket;
        this.tenancy = source.cluster.etcd ? null : new Tenancy(stage);
        this.invariants = new Invariants(stage, tenancy, this::count);
        agents.add(stage.agent);
        followers.add(stage.follower);
        if (world.happens(3)) {
            agents.add(stage.new Agent("agent2"));
            followers.add(stage.new Follow("follower2"));
        }
        stage.followerHasBackup = world.happens(2);
        source.cluster.balanced = world.happens(2);
        source.cluster.tokenMillis = world.happens(2) ? 15 * SECOND : 5 * MINUTE;
        stage.standby.latencyMillis = 20;
        listFaultsOfClusters();
        listFaultsOfMachines();
        if (tenancy == null) {
            listFaultOfClock();
        } else {
            // The restores of tenants are judged only until the clock is first set.
            world.after(STORM_MILLIS / 2, this::listFaultOfClock);
        }
        listFaultsOfBucket();
    }

    /** Returns how often what has happened. */
    static Map<String, Long> run(long seed, long millis, Path directory) {
        try (var stage = new Stage(seed, seed % 2 == 0, directory)) {
            var life = new Life(stage);
            try {
                life.live(millis);
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "seed %d fails after %.1f s: %s\n%s"
                                .formatted(seed, stage.world.now() / 1e3, e, stage),
                        e);
            }
            life.counts.put(
                    "digest", stage.source.now().keys() + stage.bucket.names("segments").size());
            return life.counts;
        }
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    private void live(long millis) throws IOException {
        if (!world.happens(4) || tenancy != null) {
            source.enableUsers();
        }
        agents.forEach(Service::start);
        followers.forEach(Service::start);
        while (world.now() < millis) {
            for (long end = Math.min(millis, world.now() + STORM_MILLIS); world.now() < end; ) {
                step();
                if (world.happens(30)) {
                    String name = world.any(List.copyOf(faults.keySet()));
                    stage.note("* " + name);
                    count(name);
                    faults.get(name).run();
                }
            }
            stage.note("* calm");
            for (long end = world.now() + CALM_MILLIS; world.now() < end; ) {
                step();
            }
            checkRecovered();
        }
    }

    private void step() throws IOException {
        world.sleep(world.random.nextLong(2 * SECOND));
        if (world.now() >= quietUntil) {
            source.change();
        }
        if (tenancy != null) {
            tenancy.step();
            if (world.happens(20) && tenancy.removeBrokenStandbys() > 0) {
                count("tenants that are copied again");
            }
        }
        if (world.happens(100)) {
            source.compact(world.happens(3) ? 0 : world.random.nextInt(200));
        }
        if (world.happens(150)) {
            source.changeUsers();
        }
        if (world.happens(3)) {
            invariants.checkStandby(world.any(followers));
        }
        if (world.happens(25)) {
            switch (world.random.nextInt(3)) {
                case 0 -> invariants.checkReady(world.any(agents));
                case 1 -> invariants.checkSomeTime();
                default -> invariants.checkSomeRevision();
            }
        }
        if (agents.stream().anyMatch(agent -> agent.readiness().startsWith("undecided"))
                && world.happens(10)) {
            stage.accept();
        }
        if (followers.stream().anyMatch(Service::hasGivenUp) && world.happens(20)) {
            helpFollowers();
        }
    }

    /** Does what an administrator would after a follower has given up. */
    private void helpFollowers() {
        String obstacle = stage.standby.status().getState().getObstacle();
        List<Service> ended = followers.stream().filter(Service::hasGivenUp).toList();
        if (!obstacle.isEmpty() || ended.size() == followers.size()) {
            beginStandbyAgain(obstacle);
            return;
        }
        // The other follower has taken over, which removes the obstacle while it tries.
        stage.note("* the follower that has given up is restarted");
        for (Service follower : ended) {
            assertThat(follower.readiness()).contains(REMEDY);
            follower.start();
        }
    }

    private void beginStandbyAgain(String obstacle) {
        assertThat(obstacle).contains(REMEDY);
        stage.note("* the standby is emptied");
        count(
                obstacle.contains("another history")
                        ? "standbys with another history"
                        : "standbys with a gap");
        followers.forEach(Service::kill);
        List.copyOf(stage.standby.tenants.keySet()).forEach(stage.standby::removeTenant);
        stage.standby.restore(null);
        followers.forEach(Service::start);
    }

    /** Without anybody's help, other than what a follower or an agent has asked for. */
    private void checkRecovered() throws IOException {
        if (followers.stream().anyMatch(Service::hasGivenUp)) {
            helpFollowers();
        }
        if (tenancy != null) {
            world.sleep(10 * SECOND);
            var _ = tenancy.removeBrokenStandbys();
            stage.acceptTenants();
        }
        stage.assertFollowed(MINUTE);
        stage.assertBackedUp(0);
        if (tenancy != null) {
            tenancy.assertBackedUp();
            tenancy.assertFollowed();
        }
        assertThat(source.now().revision()).as("the clients have written").isGreaterThan(100);
    }

    /** Something lasts for a moment or for minutes. */
    private void lasts(Consumer<Boolean> fault) {
        fault.accept(true);
        world.after(duration(), () -> fault.accept(false));
    }

    private long duration() {
        return world.random.nextLong(world.happens(2) ? 15 * SECOND : 3 * MINUTE);
    }

    private void listFaultsOfClusters() {
        for (Cluster cluster : List.of(source.cluster, stage.standby)) {
            faults.put(
                    cluster.name + " is down",
                    () ->
                            lasts(
                                    on -> {
                                        cluster.down = on;
                                        cluster.disconnect();
                                    }));
            faults.put(
                    cluster.name + " is mute",
                    () ->
                            lasts(
                                    on -> {
                                        cluster.mute = on;
                                        cluster.replicate();
                                    }));
            faults.put(
                    cluster.name + " is far",
                    () -> lasts(on -> cluster.bytesPerMilli = on ? 20 : 100_000));
        }
        faults.put(
                "a member lags while users change",
                () -> {
                    Store member = source.cluster.members.get(world.random.nextInt(1, 3));
                    lasts(
                            on -> {
                                member.lags = on;
                                source.cluster.replicate();
                            });
                    source.changeUsers();
                });
        faults.put(
                "clients are quiet",
                () -> {
                    quietUntil = world.now() + duration();
                    source.compact(0);
                });
        faults.put(
                "huge revisions",
                () -> {
                    source.putAll("many/", 1500, 20);
                    world.after(world.random.nextLong(10 * SECOND), () -> source.delete("many/"));
                });
        faults.put("the source is saved or restored", this::saveOrRestore);
    }

    private void saveOrRestore() {
        Path snapshot = saved;
        saved = null;
        if (snapshot != null) {
            stage.note("* restored");
            count("restored sources");
            source.restore(snapshot);
            source.delete("many/");
            // So its revision may have passed the old one when the others look.
            for (int changes = world.random.nextInt(1500); changes > 0; changes--) {
                source.change();
            }
            return;
        }
        try {
            saved = stage.save();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void listFaultsOfMachines() {
        Map<String, List<Service>> kinds =
                new TreeMap<>(Map.of("an agent", agents, "a follower", followers));
        kinds.forEach(
                (kind, services) -> {
                    faults.put(
                            kind + " is killed",
                            () -> {
                                Service service = world.any(services);
                                service.kill();
                                world.after(duration(), service::start);
                            });
                    faults.put(
                            kind + " is paused",
                            () ->
                                    world.any(services).machine.pausedUntil =
                                            world.now() + duration());
                    faults.put(
                            kind + " has a full disk",
                            () -> {
                                Machine machine = world.any(services).machine;
                                lasts(on -> machine.diskFull = on);
                            });
                });
    }

    private void listFaultOfClock() {
        faults.put(
                "the clock is wrong",
                () -> {
                    long size = world.any(List.of(8 * SECOND, 2 * MINUTE, 30 * DAY));
                    long ahead = world.random.nextLong(-size, size);
                    lasts(
                            on -> {
                                stage.note("* the clock is ahead by " + (on ? ahead : 0));
                                Stream.concat(agents.stream(), followers.stream())
                                        .forEach(
                                                service ->
                                                        service.machine.aheadMillis =
                                                                on ? ahead : 0);
                                invariants.clockSet(on ? ahead : 0);
                            });
                });
    }

    private void listFaultsOfBucket() {
        faults.put("the bucket is down", () -> lasts(on -> bucket.down = on));
        faults.put("the bucket stalls", () -> bucket.stalledUntil = world.now() + duration());
        faults.put("the bucket loses responses", () -> lasts(on -> bucket.losesResponses = on));
        faults.put("the bucket cuts lists", () -> lasts(on -> bucket.cutsLists = on));
        faults.put(
                "the bucket is full",
                () -> lasts(on -> bucket.bytesMax = on ? bucket.bytes() : Long.MAX_VALUE));
        faults.put(
                "a file in the bucket is changed",
                () -> {
                    List<String> names = bucket.names(world.happens(2) ? "bases" : "segments");
                    if (!names.isEmpty()) {
                        bucket.change(world.any(names));
                        invariants.filesLost();
                    }
                });
        faults.put(
                "the bucket loses old files",
                () -> {
                    bucket.expire(world.random.nextLong(MINUTE, 40 * MINUTE));
                    invariants.filesLost();
                });
    }
}
