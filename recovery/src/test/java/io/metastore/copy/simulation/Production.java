package io.metastore.copy.simulation;

import com.google.common.collect.Lists;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The source of a {@link CarelessLife}: its clients, its tenants, its starts, and a model of all
 * that it has been.
 */
final class Production {
    private static final List<String> NAMES = List.of("acme", "shop", "zoo");
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4");

    /**
     * @param start counts the starts from other disks
     */
    private record Moment(long millis, int start, Picture picture) {}

    private final Stage stage;
    private final World world;
    private final Cluster cluster;
    private final boolean writesDefault;

    /** Each tenant that there has been, by its ID. */
    private final Map<Long, Source> lives = new HashMap<>();

    private final List<Moment> moments = new ArrayList<>();
    private int starts;

    Production(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.cluster = stage.source.cluster;
        this.writesDefault = world.happens(2);
        lives.put(cluster.id, stage.source);
        observe();
    }

    Picture now() {
        return moments.get(moments.size() - 1).picture();
    }

    /** What it was in a period around a moment, within the history of that moment. */
    List<Picture> around(long millis, long beforeMillis, long afterMillis) {
        int start =
                moments.stream()
                        .filter(moment -> moment.millis() <= millis)
                        .mapToInt(Moment::start)
                        .max()
                        .orElse(0);
        List<Picture> found = new ArrayList<>();
        for (Moment moment : Lists.reverse(moments)) {
            if (moment.start() == start && moment.millis() <= millis + afterMillis) {
                found.add(moment.picture());
            }
            if (moment.millis() < millis - beforeMillis) {
                break;
            }
        }
        return found;
    }

    private void observe() {
        moments.add(new Moment(world.now(), starts, Picture.of(cluster)));
    }

    void protect() {
        if (!cluster.status().getAuthEnabled()) {
            stage.source.enableUsers();
        }
        stage.source.changeUsers();
        observe();
    }

    /** One thing that a client or the administrator does on an ordinary day. */
    void step() {
        String name = world.any(NAMES);
        Cluster tenant = cluster.tenants.get(name);
        if (cluster.etcd || world.happens(3)) {
            use(stage.source, writesDefault || cluster.etcd);
        } else if (tenant == null) {
            add(name);
        } else if (world.happens(6)) {
            stage.note("* removed " + name);
            cluster.removeTenant(name);
            if (world.happens(2)) {
                add(name);
            }
        } else if (world.happens(8)) {
            swapHosts(tenant, world.any(List.copyOf(cluster.tenants.values())));
        } else {
            use(lives.get(tenant.id), true);
        }
        observe();
    }

    private void use(Source tenant, boolean writes) {
        if (world.happens(4)) {
            tenant.changeUsers();
        } else if (writes) {
            tenant.change();
        }
    }

    private void add(String name) {
        stage.note("* added " + name);
        List<TenantSettings> free =
                HOSTS.stream()
                        .map(host -> settings(List.of(host)))
                        .filter(wanted -> !cluster.isTaken(name, wanted))
                        .toList();
        var tenant = new Source(cluster.addTenant(name, world.any(free), false));
        tenant.enableUsers();
        lives.put(tenant.cluster.id, tenant);
    }

    private void swapHosts(Cluster one, Cluster other) {
        TenantSettings first = one.settings;
        cluster.setTenant(one.name, other.settings);
        cluster.setTenant(other.name, first);
    }

    private static TenantSettings settings(List<String> hosts) {
        return TenantSettings.newBuilder().setHosts(Texts.newBuilder().addAllValues(hosts)).build();
    }

    /** Replaces the cluster at the same address. Nobody need see that it was away. */
    void startFrom(Disks disks) throws IOException {
        cluster.down = true;
        cluster.disconnect();
        boolean unnoticed = world.happens(3);
        long millis = world.random.nextLong(2000, 4000);
        if (unnoticed) {
            stage.agent.machine.pausedUntil = world.now() + millis + 1;
            stage.follower.machine.pausedUntil = world.now() + millis + 1;
        }
        world.sleep(millis);
        cluster.tenants.clear();
        cluster.formerHosts.clear();
        stage.source.restore(null);
        for (Disks.Saved saved : disks.tenants().values()) {
            Source tenant = lives.get(saved.id());
            tenant.restore(
                    Files.write(
                            stage.directory.resolve("disk.db"), saved.snapshot().toByteArray()));
            if (saved.id() != cluster.id) {
                tenant.cluster.settings = settings(saved.hosts());
                cluster.tenants.put(tenant.cluster.name, tenant.cluster);
            }
        }
        cluster.identity = disks.log().inNewTerm(world.random.nextLong());
        cluster.down = false;
        starts++;
        observe();
    }
}
