package io.metastore.copy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.TenantLimit;
import io.metastore.api.TenantPhase;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.apply.Outcome;
import io.metastore.apply.StateStores;
import io.metastore.command.AuthTokenKey;
import io.metastore.command.Command;
import io.metastore.command.TenantChange.Action;
import io.metastore.command.TenantRecord;
import io.metastore.copy.AgentLog;
import io.metastore.copy.ClusterClient;
import io.metastore.copy.Platform;
import io.metastore.copy.move.Abort;
import io.metastore.copy.move.Clusters;
import io.metastore.copy.move.Move;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.pool.Survey;
import io.metastore.tenant.PlaceRules;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Three clusters, one tenant with users, its address, its clients, and the commands that move it.
 */
final class Pool implements AutoCloseable {
    static final String TENANT = "acme";
    private static final ByteString TOKEN_KEY = ByteString.copyFromUtf8("k".repeat(32));
    private static final Move.Settings DEFAULTS =
            new Move.Settings(false, true, Duration.ofSeconds(30), Duration.ofMinutes(2), false);
    private static final int JOURNAL_LINES = 80;

    final World world;
    final Map<String, PoolCluster> clusters = new TreeMap<>();
    String address = "a";

    /** Whether the tenant has been removed on purpose. */
    boolean removed;

    /** A snapshot has no key for tokens. */
    private boolean restored;

    private final Path directory;
    private final List<String> journal = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();

    /** The revision of each acknowledged write, by its key. */
    private final Map<String, Long> written = new LinkedHashMap<>();

    private int puts;
    private long revision;
    private long generation;

    Pool(long seed, Path directory) {
        this.directory = directory;
        world = new World(seed);
        for (String name : List.of("a", "b", "c")) {
            var cluster = new PoolCluster(world, name, (long) name.charAt(0) << 32);
            cluster.observer = this::assertOneWriter;
            clusters.put(name, cluster);
        }
        var add = PoolCluster.change(Action.ADD, TENANT).setRootPassword("aGFzaA==");
        add.getValuesBuilder()
                .setIdSeed(77)
                .addHosts("acme.test")
                .setLimits(TenantLimit.defaults());
        clusters.get("a").change(add);
        Cluster acme = clusters.get("a").resident(TENANT);
        acme.apply(
                Command.newBuilder().setAuthTokenKey(AuthTokenKey.newBuilder().setKey(TOKEN_KEY)));
        acme.apply(
                Command.newBuilder()
                        .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(1).setTTL(60)));
        var clients = new Machine(world);
        machines.add(clients);
        var _ = clients.start("clients", this::write);
    }

    void note(String line) {
        journal.add("%8.3f s  %s".formatted(world.now() / 1e3, line));
    }

    @Override
    public String toString() {
        var text =
                new StringBuilder(
                        String.join(
                                "\n",
                                journal.subList(
                                        Math.max(0, journal.size() - JOURNAL_LINES),
                                        journal.size())));
        text.append("\nthe address leads to " + address);
        clusters.forEach((name, cluster) -> text.append(", %s: %s".formatted(name, phase(name))));
        return text + "\n";
    }

    /** Null if the cluster does not have the tenant. */
    @Nullable TenantPhase phase(String cluster) {
        PoolCluster.Resident tenant = clusters.get(cluster).resident(TENANT);
        return tenant == null ? null : tenant.phase();
    }

    /**
     * Some have an old address. One that was connected before is served while the source leaves.
     */
    private boolean write() {
        while (true) {
            world.sleep(world.random.nextInt(5, 400));
            put(clusters.get(world.happens(3) ? anyCluster() : address), ByteString.EMPTY);
        }
    }

    /** Writes a new key, if that cluster takes writes. */
    void put(PoolCluster cluster, ByteString value) {
        int count = puts++;
        if (!takesWrites(cluster)) {
            return;
        }
        PoolCluster.Resident tenant = cluster.resident(TENANT);
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + count))
                        .setValue(value)
                        .setLease(count % 2);
        var response =
                (PutResponse)
                        ((Outcome.Answered) tenant.apply(Command.newBuilder().setPut(put)))
                                .response();
        assertThat(response.getHeader().getRevision())
                .as("%sthe revision", this)
                .isGreaterThan(revision);
        assertThat(tenant.info().getGeneration())
                .as("%sthe generation, and so the term", this)
                .isGreaterThanOrEqualTo(generation);
        revision = response.getHeader().getRevision();
        generation = tenant.info().getGeneration();
        written.put("k" + count, revision);
    }

    String anyCluster() {
        return List.copyOf(clusters.keySet()).get(world.random.nextInt(clusters.size()));
    }

    private boolean takesWrites(PoolCluster cluster) {
        TenantRecord tenant = cluster.leader().stores.tenants().register().named(TENANT);
        if (tenant == null) {
            return false;
        }
        StandbyState mode =
                cluster.leader().tenants.get(tenant.getNumber()).stores.standby().applied();
        return PlaceRules.phase(tenant, mode).isHome()
                && mode.getMode() == StandbyState.Mode.PRIMARY;
    }

    private void assertOneWriter() {
        long writers = clusters.values().stream().filter(this::takesWrites).count();
        assertThat(writers).as("clusters that take writes").isLessThan(2);
    }

    /** A person says that a target never serves the tenant, and may be wrong. Ends the clients. */
    void vouch() {
        machines.get(0).kill();
        clusters.values().forEach(cluster -> cluster.observer = () -> {});
    }

    /** Replaces a cluster by what a snapshot of this moment restores. */
    void restore(String cluster) {
        try {
            Path file =
                    Files.write(
                            directory.resolve("saved.db"),
                            clusters.get(cluster).leader().snapshot());
            clusters.get(cluster).restore(file);
            restored = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tenant is served at its address with all that was written, and nothing else is left. */
    void assertServed() {
        Survey survey = survey(cluster -> true);
        assertThat(survey.remainder(survey.claims(TENANT))).as("%s", this).isEmpty();
        if (removed) {
            assertThat(survey.claims(TENANT))
                    .as("%s", this)
                    .allMatch(claim -> claim.is(TenantPhase.GONE));
            return;
        }
        assertThat(phase(address)).as("%s", this).isEqualTo(TenantPhase.SERVING);
        StateStores stores = clusters.get(address).resident(TENANT).leader().stores;
        Map<String, Long> found = new HashMap<>();
        try (ReadTxn read = stores.keys().read()) {
            read.visit(
                    KeyRange.everything(),
                    version ->
                            found.put(version.getKey().toStringUtf8(), version.getModRevision())
                                    == null);
        }
        assertThat(found).as("%s", this).isEqualTo(written);
        assertThat(State.users(stores)).isEqualTo("on [root]");
        assertThat(Store.leases(stores)).containsOnlyKeys(1L);
        if (!restored) {
            assertThat(stores.auth().state().tokenKey()).as("%s", this).isEqualTo(TOKEN_KEY);
        }
    }

    Survey survey(Predicate<PoolCluster> responds) {
        var survey = new Survey(new TreeMap<>(), new TreeMap<>());
        clusters.forEach(
                (name, cluster) -> {
                    if (responds.test(cluster)) {
                        survey.listings().put(name, cluster.listing(true));
                    } else {
                        survey.failures().put(name, "connection refused");
                    }
                });
        return survey;
    }

    Run move(String to) {
        return new Run(
                "move to " + to,
                run -> {
                    var log =
                            new AgentLog(
                                    run.machine,
                                    line -> note("    " + line.substring(line.indexOf(' '))));
                    return new Move(run, TENANT, DEFAULTS, log, this::note)
                            .to(to, run.work, owner -> {});
                });
    }

    Run abort(boolean targetGone) {
        return new Run(
                targetGone ? "abort, the target is gone" : "abort",
                run -> new Abort(run, TENANT, false, this::note).run(targetGone));
    }

    @Override
    public void close() {
        machines.forEach(Machine::kill);
        world.sleep(1);
    }

    /** One command, on a machine of its own. */
    final class Run implements Clusters {
        final Machine machine = new Machine(world);
        private final Path work = directory.resolve("work" + machines.size());
        private final CompletableFuture<Optional<RuntimeException>> end;

        private Run(String title, Function<Run, ?> command) {
            machines.add(machine);
            String label = "%s (%d)".formatted(title, machines.size() - 1);
            note(label + " begins");
            end =
                    machine.start(
                            title,
                            () -> {
                                Files.createDirectories(work);
                                try {
                                    var _ = command.apply(this);
                                    note(label + " has succeeded");
                                    return Optional.empty();
                                } catch (ExplainedFailure e) {
                                    note(label + " has failed: " + e.getMessage());
                                    return Optional.of(e);
                                }
                            });
        }

        /** Waits for its end, which must come. Empty if it has succeeded or has been killed. */
        Optional<RuntimeException> failure() {
            assertThat(world.await(end, 10 * Stage.MINUTE))
                    .as("%sthe command ends", Pool.this)
                    .isTrue();
            return end.isCancelled() ? Optional.empty() : Platform.result(end);
        }

        boolean hasEnded() {
            return end.isDone();
        }

        @Override
        public Survey survey() {
            Survey survey = Pool.this.survey(cluster -> !cluster.down);
            world.sleep(10);
            return survey;
        }

        @Override
        public ClusterClient site(String cluster) {
            return clusters.get(cluster).site(machine, false);
        }

        @Override
        public boolean point(String tenant, List<String> hosts, String cluster) {
            world.sleep(10);
            address = cluster;
            note("    the address leads to " + cluster);
            clusters.get(cluster).afterRequest.run();
            world.sleep(10);
            return true;
        }

        @Override
        public void knock(String host) {
            world.sleep(10);
            clusters.get(address).arrivals += phase(address) == TenantPhase.ARRIVING ? 1 : 0;
        }
    }
}
