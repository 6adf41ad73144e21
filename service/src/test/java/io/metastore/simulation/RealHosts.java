package io.metastore.simulation;

import io.metastore.simulation.jvm.Jvm;
import io.metastore.simulation.jvm.Ports;
import io.metastore.simulation.jvm.SimulatedFiles;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@link RealHost}s of one life, each with a directory until this is closed. */
final class RealHosts implements Host.Factory, AutoCloseable {
    /** What the members of a cluster share. */
    private record Site(Ports ports, Promises promises) {}

    private final Path root;
    private final Map<Long, Site> sites = new HashMap<>();
    private final List<SimulatedFiles> disks = new ArrayList<>();

    RealHosts(Path root) {
        this.root = root;
    }

    @Override
    public Host of(Cluster cluster, long memberId, Disk disk) {
        Scheduler scheduler = cluster.scheduler();
        Lane lane = scheduler.lane(cluster.world(), "machine");
        Site site =
                sites.computeIfAbsent(
                        cluster.id(),
                        first ->
                                new Site(
                                        new Ports(scheduler, cluster.network(), lane),
                                        new Promises(scheduler, cluster.order())));
        Path directory = root.resolve("disk" + disks.size());
        try {
            var files = new SimulatedFiles(Files.createDirectory(directory), scheduler, lane);
            disks.add(files);
            var machine = new Jvm.Machine(memberId, files, site.ports(), cluster::wallMillis);
            new Jvm(scheduler, cluster.world(), machine).within(() -> prepare(directory));
            files.syncAll();
            return new RealHost(cluster, directory, machine, site.promises());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void prepare(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (SimulatedFiles disk : disks) {
            disk.close();
        }
    }
}
