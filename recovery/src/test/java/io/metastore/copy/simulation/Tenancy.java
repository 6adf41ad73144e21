package io.metastore.copy.simulation;

import static io.metastore.copy.simulation.Stage.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.apply.StateStores;
import io.metastore.backup.RestoreOptions;
import io.metastore.command.TenantRecord;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.ClusterPoint;
import io.metastore.continuous.PointSearch;
import io.metastore.continuous.Replay;
import io.metastore.disk.DirectoryTree;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.standby.StandbyStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tenants of the source: how they come, change and go, and what their copies must be. */
final class Tenancy {
    private static final List<String> NAMES = List.of("busy", "calm", "idle", "rare");

    /** A tenant with one set of settings, from one moment until another. */
    private static final class Span {
        final Source source;
        final TenantSettings settings;
        final long from;
        long until = Long.MAX_VALUE;

        Span(Source source, long from) {
            this.source = source;
            this.settings = source.cluster.settings;
            this.from = from;
        }
    }

    /**
     * A tenant after a restore.
     *
     * @param state null if it awaits its data
     */
    record Restored(TenantRecord record, @Nullable State state, Map<Long, Long> leases) {}

    record All(Map<String, Restored> tenants, List<String> formerHosts, String warnings) {}

    private final Stage stage;
    private final World world;
    private final Cluster cluster;
    private final Map<String, Span> present = new TreeMap<>();
    private final List<Span> spans = new ArrayList<>();
    private int hosts;

    Tenancy(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.cluster = stage.source.cluster;
        stage.hasTenants = true;
    }

    /** It has users and a host name, and no keys. */
    @CanIgnoreReturnValue
    Source add(String name) {
        var source = new Source(cluster.addTenant(name, newSettings(), false));
        source.enableUsers();
        begin(source);
        return source;
    }

    private TenantSettings newSettings() {
        var settings = TenantSettings.newBuilder();
        settings.getHostsBuilder().addValues("host" + ++hosts);
        settings.getLimitsBuilder().setWatchers(hosts);
        return settings.build();
    }

    private void begin(Source source) {
        var span = new Span(source, world.now());
        spans.add(span);
        Optional.ofNullable(present.put(source.cluster.name, span))
                .ifPresent(before -> before.until = world.now());
    }

    void changeSettings(String name) {
        cluster.setTenant(name, newSettings());
        begin(present.get(name).source);
    }

    void remove(String name) {
        cluster.removeTenant(name);
        present.remove(name).until = world.now();
    }

    /** What clients and the administrator do in a second or two. */
    void step() {
        for (int i = 0; i < NAMES.size(); i++) {
            String name = NAMES.get(i);
            Span span = present.get(name);
            if (span == null) {
                if (world.happens(20)) {
                    stage.note("* the tenant %s is added".formatted(name));
                    add(name).put("first", 10);
                }
            } else if (world.happens(400)) {
                stage.note("* the tenant %s is removed".formatted(name));
                remove(name);
            } else if (world.happens(300)) {
                changeSettings(name);
            } else if (world.happens(1 << (3 * i))) {
                use(span.source);
            }
        }
    }

    private void use(Source source) {
        if (world.happens(60)) {
            source.changeUsers();
        } else if (world.happens(60)) {
            source.compact(world.random.nextInt(50));
        } else {
            source.change();
        }
    }

    /**
     * @param time null for the newest point
     */
    All restore(@Nullable Instant time) throws IOException {
        Catalog catalog = stage.catalog();
        var search = new PointSearch(catalog, 0);
        var point =
                new ClusterPoint(
                        catalog,
                        time == null ? search.newest() : search.at(time),
                        time,
                        time == null);
        Path room = stage.directory.resolve("room");
        try (Engine engine = new MemoryEngine()) {
            point.load(engine, RestoreOptions.DEFAULT, room, Replay.Watchers.NONE);
            StateStores all = StateStores.of(engine);
            Map<String, Restored> tenants = new TreeMap<>();
            for (TenantRecord record : all.tenants().register().all()) {
                StateStores own =
                        all.ofTenant(new TenantEngine(engine, record.getNumber(), () -> {}));
                tenants.put(
                        record.getName(),
                        new Restored(
                                record,
                                StandbyStore.awaitsData(own.standby().applied())
                                        ? null
                                        : State.of(own),
                                Store.leases(own)));
            }
            return new All(
                    tenants,
                    all.tenants().register().history().getFormerHostsList(),
                    String.join("\n", point.warnings()));
        } finally {
            DirectoryTree.delete(room);
        }
    }

    /**
     * Each tenant is as it was at some time of a period, or a warning names it. None is left out.
     */
    void assertAmong(All all, long from, long to) {
        boolean outdated =
                all.warnings().contains("could not list")
                        || all.warnings().contains("earlier release");
        for (Span span : spans) {
            if (!outdated && span.from < from && span.until > to) {
                assertThat(all.tenants()).containsKey(span.source.cluster.name);
            }
        }
        if (!outdated) {
            all.tenants()
                    .forEach(
                            (name, restored) ->
                                    assertAmong(
                                            name,
                                            restored,
                                            all.warnings().contains(name),
                                            from,
                                            to));
        }
    }

    private void assertAmong(String name, Restored restored, boolean named, long from, long to) {
        Span span =
                spans.stream()
                        .filter(
                                each ->
                                        each.settings
                                                .getHosts()
                                                .getValuesList()
                                                .equals(restored.record().getHostsList()))
                        .findFirst()
                        .orElseThrow();
        assertThat(span.source.cluster.name).isEqualTo(name);
        assertThat(restored.record().getLimits().getWatchers())
                .isEqualTo(span.settings.getLimits().getWatchers());
        assertThat(span.from <= to && span.until >= from)
                .as("%s had these settings", name)
                .isTrue();
        State state = restored.state();
        if (state == null) {
            assertThat(named).as("%s awaits its data, and is named", name).isTrue();
        } else {
            assertThat(span.source.between(named ? 0 : from, to).stream().map(State::withoutUsers))
                    .as(name)
                    .contains(state.withoutUsers());
        }
    }

    /** The newest point has exactly what the source has now. */
    void assertBackedUp() throws IOException {
        All all = restore(null);
        assertThat(all.warnings()).as("%s", stage).isEmpty();
        assertThat(all.tenants().keySet()).isEqualTo(present.keySet());
        assertThat(all.formerHosts()).containsExactlyElementsOf(cluster.formerHosts);
        present.forEach(
                (name, span) -> {
                    Restored restored = all.tenants().get(name);
                    assertThat(restored.state()).as(name).isEqualTo(span.source.now());
                    assertThat(restored.leases())
                            .as(name)
                            .isEqualTo(span.source.cluster.leader().leases());
                    assertThat(restored.record().getHostsList())
                            .isEqualTo(span.settings.getHosts().getValuesList());
                });
    }

    void assertFollowed() {
        present.forEach(
                (name, span) -> {
                    Cluster copy = stage.standby.tenants.get(name);
                    assertThat(State.of(copy.leader().stores))
                            .as("%s%s", stage, name)
                            .isEqualTo(span.source.now());
                    assertThat(copy.leader().leases())
                            .as(name)
                            .isEqualTo(span.source.cluster.leader().leases());
                    assertThat(copy.settings).isEqualTo(span.settings);
                });
        Set<String> known = new HashSet<>(stage.standby.formerHosts);
        stage.standby
                .tenants
                .values()
                .forEach(copy -> known.addAll(copy.settings.getHosts().getValuesList()));
        assertThat(known).as("names that do not lead to default").containsAll(cluster.formerHosts);
    }

    /** The time for which a member of the standby says that it has all of a tenant. */
    long provenMillis(Cluster copy) {
        return StandbyStore.withIdleTime(
                                copy.status().getState(), stage.standby.status().getState())
                        .getMarkUnixMillis()
                - Machine.EPOCH_MILLIS;
    }

    /**
     * No client sees an empty tenant, and each is at least as recent as the members of the standby
     * say.
     */
    void checkStandbys(boolean clockIsRight) {
        stage.standby.tenants.forEach(
                (name, copy) -> {
                    StandbyState state = copy.status().getState();
                    assertThat(state.getMode() != Mode.PRIMARY || !copy.settings.hasHosts())
                            .as("%s is closed", name)
                            .isTrue();
                    if (state.getMode() == Mode.STANDBY) {
                        Source source =
                                spans.stream()
                                        .map(span -> span.source)
                                        .filter(
                                                each ->
                                                        each.cluster.id
                                                                == state.getPrimaryClusterId())
                                        .findFirst()
                                        .orElseThrow();
                        assertThat(
                                        source
                                                .between(
                                                        clockIsRight
                                                                ? provenMillis(copy) - 2 * SECOND
                                                                : 0,
                                                        world.now())
                                                .stream()
                                                .map(State::withoutUsers))
                                .as(name)
                                .contains(State.of(copy.leader().stores).withoutUsers());
                    }
                });
    }

    /** Does what the follower asks for. Returns how many it has removed. */
    int removeBrokenStandbys() {
        List<String> broken =
                stage.standby.tenants.entrySet().stream()
                        .filter(
                                copy ->
                                        isBroken(
                                                copy.getKey(), copy.getValue().status().getState()))
                        .map(Map.Entry::getKey)
                        .toList();
        broken.forEach(stage.standby::removeTenant);
        return broken.size();
    }

    private boolean isBroken(String name, StandbyState state) {
        return !state.getObstacle().isEmpty()
                || (state.getMode() == Mode.STANDBY
                        && present.containsKey(name)
                        && present.get(name).source.cluster.id != state.getPrimaryClusterId());
    }
}
