package io.metastore.copy.simulation;

import static io.metastore.copy.simulation.Stage.MINUTE;
import static io.metastore.copy.simulation.Stage.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.LocationException;
import io.metastore.continuous.PointSearch;
import io.metastore.continuous.RestorePoint;
import io.metastore.copy.follower.FollowerStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What holds at every moment, whatever goes wrong. */
final class Invariants {
    /** Three intervals and ten seconds, and the time for a response. */
    private static final long AGENT_AGE_MILLIS = 27 * SECOND;

    private static final long FOLLOWER_AGE_MILLIS = FollowerStatus.LAG_MILLIS_MAX + 2 * SECOND;

    /** A time may lack two seconds without a warning, and a response may take one. */
    private static final long TIME_MILLIS = 3 * SECOND;

    /** An older list of the tenants causes a warning. */
    private static final long ROLL_MILLIS = 6 * SECOND;

    /** Three audits and ten seconds. */
    private static final long NOTICE_MILLIS = 100 * SECOND;

    /** Since {@code millis}, the agents' clock is ahead by so much. */
    private record Setting(long millis, long aheadMillis) {}

    private final Stage stage;
    private final World world;
    private final Source source;
    private final @Nullable Tenancy tenancy;
    private final Consumer<String> count;
    private final List<Setting> settings = new ArrayList<>(List.of(new Setting(0, 0)));
    private long lostMillis = -NOTICE_MILLIS;

    Invariants(Stage stage, @Nullable Tenancy tenancy, Consumer<String> count) {
        this.tenancy = tenancy;
        this.stage = stage;
        this.world = stage.world;
        this.source = stage.source;
        this.count = count;
    }

    void clockSet(long aheadMillis) {
        settings.add(new Setting(world.now(), aheadMillis));
    }

    void filesLost() {
        lostMillis = world.now();
    }

    /**
     * A process that has just started cannot know that its clock was set back by less than its
     * limit.
     */
    private long age(long promised) {
        return settings.get(settings.size() - 1).millis() > world.now() - 3 * promised
                ? 2 * promised
                : promised;
    }

    /** "Ready" means that a restore would succeed now, and is as recent as promised. */
    void checkReady(Service agent) throws IOException {
        if (agent.isReady() && world.now() - lostMillis > NOTICE_MILLIS) {
            Catalog catalog = stage.catalog();
            RestorePoint newest = new PointSearch(catalog, 0).newest();
            State restored = stage.restore(catalog, newest).state();
            assertAmong(
                    "the newest point",
                    restored,
                    newest,
                    world.now() - age(AGENT_AGE_MILLIS),
                    world.now());
            count.accept("restores while ready");
            if (tenancy != null && settings.size() == 1) {
                tenancy.assertAmong(
                        tenancy.restore(null),
                        world.now() - AGENT_AGE_MILLIS - ROLL_MILLIS,
                        world.now());
                count.accept("restores of tenants while ready");
            }
        }
    }

    private void assertAmong(String what, State restored, RestorePoint point, long from, long to) {
        List<State> states = source.between(from, to);
        assertThat(states.stream().map(State::withoutUsers))
                .as("%s: %s", what, point)
                .contains(restored.withoutUsers());
        if (point.lackOfUsers().isEmpty()) {
            assertThat(states.stream().map(State::users))
                    .as("%s: %s", what, point)
                    .contains(restored.users());
        } else {
            count.accept("restores that lack users");
        }
    }

    /** A restore equals the source at that point, or says what it lacks. */
    void checkSomeTime() throws IOException {
        long millis =
                Math.max(
                        0,
                        world.now()
                                - world.random.nextLong(
                                        world.happens(2) ? 2 * MINUTE : 40 * MINUTE));
        long ahead =
                settings.stream()
                        .filter(set -> set.millis() <= millis)
                        .reduce((a, b) -> b)
                        .orElseThrow()
                        .aheadMillis();
        Instant time = Instant.ofEpochMilli(Machine.EPOCH_MILLIS + millis + ahead);
        try {
            Catalog catalog = stage.catalog();
            RestorePoint point = new PointSearch(catalog, 0).at(time);
            State restored = stage.restore(catalog, point).state();
            assertThat(source.had(restored.withoutUsers()))
                    .as("%s at %s", restored, point)
                    .isTrue();
            if (point.lackOfKeys(time).isPresent()) {
                count.accept("restores that lack keys");
            } else if (timesShown(millis + ahead) == 1) {
                assertAmong(
                        "at %d ms".formatted(millis),
                        restored,
                        point,
                        millis - TIME_MILLIS,
                        millis);
                count.accept("restores to a time");
                if (tenancy != null && settings.size() == 1) {
                    tenancy.assertAmong(
                            tenancy.restore(time), millis - TIME_MILLIS - ROLL_MILLIS, millis);
                    count.accept("restores of tenants to a time");
                }
            }
        } catch (LocationException refused) {
            count.accept("restores refused");
        }
    }

    /** How often the agents' clock has shown a time, or nearly so. */
    private int timesShown(long shown) {
        int times = 0;
        for (int i = 0; i < settings.size(); i++) {
            long when = shown - settings.get(i).aheadMillis();
            long end = i + 1 < settings.size() ? settings.get(i + 1).millis() : world.now();
            times +=
                    when >= settings.get(i).millis() - TIME_MILLIS && when <= end + TIME_MILLIS
                            ? 1
                            : 0;
        }
        return times;
    }

    void checkSomeRevision() throws IOException {
        long revision = Math.max(1, source.now().revision() - world.random.nextInt(300));
        try {
            Catalog catalog = stage.catalog();
            RestorePoint point = new PointSearch(catalog, 0).at(revision);
            State restored = stage.restore(catalog, point).state();
            assertThat(restored.revision()).isEqualTo(revision);
            assertThat(source.had(restored.withoutUsers()))
                    .as("%s at %s", restored, point)
                    .isTrue();
            if (point.lackOfUsers().isEmpty() && !source.had(restored)) {
                // The mark after it has not been stored.
                assertThat(source.usersWith(restored, TIME_MILLIS))
                        .as("%s", point)
                        .contains(restored.users());
            }
            count.accept("restores to a revision");
        } catch (LocationException refused) {
            count.accept("restores refused");
        }
    }

    /** A standby is a prefix of its primary. While its follower is ready, it is a recent one. */
    void checkStandby(Service follower) {
        if (tenancy != null) {
            tenancy.checkStandbys(settings.size() == 1);
        }
        if (stage.standby.status().getState().getMode() != Mode.STANDBY) {
            return;
        }
        State state = stage.standbyState();
        assertThat(source.had(state.withoutUsers())).as("the source has had %s", state).isTrue();
        if (follower.isReady()) {
            List<State> recent =
                    source.between(world.now() - age(FOLLOWER_AGE_MILLIS), world.now());
            assertThat(recent.stream().map(State::withoutUsers))
                    .as("the standby")
                    .contains(state.withoutUsers());
            assertThat(recent.stream().map(State::users))
                    .as("the standby's users")
                    .contains(state.users());
            count.accept("recent standbys");
        }
    }
}
