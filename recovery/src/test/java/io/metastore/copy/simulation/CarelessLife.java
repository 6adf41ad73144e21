package io.metastore.copy.simulation;

import static io.metastore.copy.simulation.Stage.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Decisions;
import io.metastore.copy.agent.AgentSettings;
import io.metastore.feed.Obstacles;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A backup and a standby whose source has a careless administrator. Ordinary days alternate with
 * accidents and their remedies.
 *
 * <ol>
 *   <li>A restore equals the source at the moment that it names, or warns. Its flags give other
 *       members the same rows.
 *   <li>After an accident, both copies keep what they had, with its users, and say so.
 *   <li>The commands that the messages name bring both back to work.
 * </ol>
 */
final class CarelessLife {
    private static final int ACCIDENTS_MAX = 3;
    private static final long PATIENCE_MILLIS = 30 * SECOND;

    /** How much older than its moment a part of a restore may be without a warning. */
    private static final long VAGUE_MILLIS = 7 * SECOND;

    /** More entries than the cluster makes before the agent and the follower see it again. */
    private static final long MANY_ENTRIES = 10_000;

    private final Stage stage;
    private final World world;
    private final Cluster cluster;
    private final Production production;
    private final List<Service> services;
    private final boolean hasIdentity;
    private final List<Disks> copies = new ArrayList<>();
    private final List<Disks> stoppedClusters = new ArrayList<>();
    private final Set<String> happened = new TreeSet<>();

    private CarelessLife(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.cluster = stage.source.cluster;
        this.production = new Production(stage);
        this.services = List.of(stage.agent, stage.follower);
        this.hasIdentity = !cluster.etcd;
        stage.hasTenants = true;
        stage.settings =
                new AgentSettings(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(10),
                        1 << 30);
    }

    /** Returns what has happened. Of six sources, one is etcd. */
    static Set<String> run(long seed, Path directory) {
        try (var stage = new Stage(seed, seed % 6 == 5, directory)) {
            var life = new CarelessLife(stage);
            try {
                life.live();
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "after %.1f s: %s\n%s".formatted(stage.world.now() / 1e3, e, stage), e);
            }
            return life.happened;
        }
    }

    private void live() throws IOException {
        startServices();
        awaitCopies();
        for (int i = 0; i < ACCIDENTS_MAX; i++) {
            copies.add(Disks.of(cluster));
            production.protect();
            do {
                work();
            } while (isEmpty());
            Disks behind = Disks.of(cluster);
            production.protect();
            // Without an identity, a lineage that has overtaken in every number cannot be told
            // apart.
            cluster.identity = cluster.identity.plus(hasIdentity ? 0 : MANY_ENTRIES << (2 * i));
            startServices();
            awaitCopies();
            checkSomePoint();
            survive(behind);
            if (!world.happens(4)) {
                return;
            }
        }
    }

    /** The agent asks nothing before it gives up a timeline without keys and tenants. */
    private boolean isEmpty() {
        return cluster.tenants.isEmpty()
                && production.now().tenants().values().stream()
                        .allMatch(part -> part.state().revision() <= 1);
    }

    private void note(String what) {
        stage.note("* " + what);
        happened.add(what);
    }

    /** Some seconds, in which the agent and the follower may be off. */
    private void work() {
        for (int steps = world.random.nextInt(5, 25); steps > 0; steps--) {
            if (world.happens(10)) {
                world.any(services).kill();
            }
            production.step();
            world.sleep(world.random.nextLong(SECOND));
        }
    }

    private void startServices() {
        services.stream().filter(service -> !service.isRunning()).forEach(Service::start);
    }

    /**
     * Both copies come to equal the source. A tenant that has a successor is closed until the
     * administrator removes it.
     */
    private void awaitCopies() throws IOException {
        stage.await(
                "a standby without ended tenants",
                PATIENCE_MILLIS,
                () -> Picture.of(stage.standby).equals(production.now().without(replaced())));
        for (String name : replaced()) {
            note("a tenant is copied again");
            stage.standby.removeTenant(name);
        }
        stage.await(
                "a whole standby",
                PATIENCE_MILLIS,
                () -> Picture.of(stage.standby).equals(production.now()));
        world.sleep(6 * SECOND);
        if (stage.agent.readiness().contains("the tenant was added again")) {
            note("the new tenants are accepted");
            stage.acceptTenants();
        }
        stage.await(
                "readiness", PATIENCE_MILLIS, () -> services.stream().allMatch(Service::isReady));
        world.sleep(2 * SECOND);
        assertRestores("", production.now());
    }

    private List<String> replaced() {
        return stage.standby.tenants.values().stream()
                .filter(
                        copy ->
                                cluster.tenants.containsKey(copy.name)
                                        && Obstacles.hasEnded(copy.status().getState())
                                        && copy.settings.getHosts().getValuesCount() == 0
                                        && copy.status().getState().getMode() == Mode.STANDBY)
                .map(copy -> copy.name)
                .toList();
    }

    private void assertRestores(String flags, Picture expected) throws IOException {
        var restore = new Restore(stage, new Restore(stage, flags).fixed);
        assertThat(restore.load().picture())
                .as("%s %s", restore.fixed, restore.warnings())
                .isEqualTo(expected);
        assertThat(restore.warnings()).isEmpty();
    }

    /** Any point, also one in the middle of changes. */
    private void checkSomePoint() throws IOException {
        Catalog catalog = stage.catalog();
        SegmentHeader chapter = world.any(catalog.chapters());
        long segment = world.random.nextLong(chapter.getChapter(), chapter.getNumber() + 1);
        var restore =
                new Restore(
                        stage,
                        "--timeline %d --last-segment %d"
                                .formatted(chapter.getTimeline(), segment));
        Picture restored = restore.load().picture();
        List<Picture> model = production.around(restore.millis(), VAGUE_MILLIS, SECOND);
        Set<String> names = new TreeSet<>(restored.tenants().keySet());
        model.forEach(picture -> names.addAll(picture.tenants().keySet()));
        names.removeIf(
                name ->
                        restore.warnings().contains(name)
                                || restore.warnings().contains("could not list"));
        // Keys, users and settings are read one after the other.
        List<Function<Picture.Part, Object>> aspects =
                List.of(
                        Picture.Part::id,
                        Picture.Part::hosts,
                        part -> part.state().withoutUsers(),
                        part -> part.state().users());
        for (String name : names) {
            for (Function<Picture.Part, Object> aspect : aspects) {
                Function<Picture, Optional<Object>> seen =
                        picture -> Optional.ofNullable(picture.tenants().get(name)).map(aspect);
                assertThat(model.stream().map(seen))
                        .as("%s with %s", name, restore.fixed)
                        .contains(seen.apply(restored));
            }
        }
    }

    private void survive(Disks behind) throws IOException {
        Picture before = production.now();
        Disks right = Disks.of(cluster);
        var firstMember = new Restore(stage, "");
        Restore.Result firstRows = firstMember.settled().load();
        services.stream().filter(service -> world.happens(3)).forEach(Service::kill);

        production.startFrom(accident(behind));
        stoppedClusters.add(right);
        if (world.happens(2)) {
            overtake();
        }
        work();
        startServices();
        stage.await(
                "a question",
                PATIENCE_MILLIS,
                () -> stage.agent.readiness().startsWith("undecided"));
        stage.await("the end of the follower", PATIENCE_MILLIS, stage.follower::hasGivenUp);
        // Sometimes for longer than the backup is to be kept.
        world.sleep(world.happens(3) ? 35 * SECOND : 6 * SECOND);

        checkStandbyKeeps(before);
        checkBackupKeeps(before);
        assertThat(new Restore(stage, firstMember.fixed).load())
                .as("a second member")
                .isEqualTo(firstRows);
        checkSomePoint();
        remedy(right);
        awaitCopies();
    }

    private Disks accident(Disks behind) {
        return switch (world.random.nextInt(stoppedClusters.isEmpty() ? 4 : 7)) {
            case 0 -> {
                note("all disks are emptied");
                yield new Disks(Log.begin(world.random.nextLong(), Cause.FOUNDED, ""), Map.of());
            }
            case 1 -> {
                note("older disks are put back");
                yield world.any(copies);
            }
            case 2 -> {
                note("a member that was behind is forced");
                yield behind;
            }
            case 3 -> {
                note("an old snapshot is restored");
                yield new Disks(
                        Log.begin(world.random.nextLong(), Cause.RESTORED, ""),
                        world.any(copies).tenants());
            }
            default -> {
                note("an old cluster is started");
                yield world.any(stoppedClusters);
            }
        };
    }

    private void overtake() {
        note("the new history overtakes");
        IntStream.range(0, 80).forEach(i -> production.step());
        cluster.identity = cluster.identity.plus(hasIdentity ? MANY_ENTRIES : 0);
    }

    private void checkStandbyKeeps(Picture before) {
        assertThat(Picture.of(stage.standby)).as("the standby").isEqualTo(before);
        assertThat(stage.standby.status().getAuthEnabled()).isTrue();
        assertThat(stage.follower.readiness())
                .contains("another history", "empty data directories");
        assertThat(stage.follower.metric("other_history")).isOne();
    }

    private void checkBackupKeeps(Picture before) throws IOException {
        assertThat(stage.agent.isReady()).isFalse();
        assertThat(stage.agent.metric("history_undecided")).isOne();
        assertRestores("--timeline " + named("restore"), before);
        // The choice counts the keys of "default" with RocksDB, which is slow.
        if (stage.catalog().head().header().getHighestRevision() == 1) {
            assertThat(catchThrowable(() -> new Restore(stage, "")))
                    .hasMessageContaining("--timeline %d: ", named("restore"));
        }
    }

    /** The timeline that the agent's message gives to a command. */
    private long named(String command) {
        Matcher advice =
                Pattern.compile("metastore backup " + command + " \\S+ --timeline (\\d+)")
                        .matcher(stage.agent.readiness());
        assertThat(advice.find()).as(stage.agent.readiness()).isTrue();
        return Long.parseLong(advice.group(1));
    }

    private void remedy(Disks right) throws IOException {
        long wrong = named("accept");
        if (hasIdentity && world.happens(4)) {
            note("the right disks are found");
            production.startFrom(right);
            acceptAfter(wrong);
        } else if (world.happens(2)) {
            note("the backup is restored");
            production.startFrom(
                    new Restore(stage, "--timeline " + named("restore"))
                            .disks(world.random.nextLong()));
            if (!hasIdentity) {
                acceptAfter(wrong);
            }
            emptyStandby();
        } else {
            note("the accident is accepted");
            acceptAfter(wrong - 1);
            emptyStandby();
        }
        startServices();
    }

    private void acceptAfter(long timeline) throws IOException {
        stage.await("a later timeline", PATIENCE_MILLIS, () -> named("accept") > timeline);
        Decisions.accept(stage.catalog().location(), named("accept"));
    }

    private void emptyStandby() {
        List.copyOf(stage.standby.tenants.keySet()).forEach(stage.standby::removeTenant);
        stage.standby.restore(null);
    }
}
