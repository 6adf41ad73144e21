package io.metastore.tests.cluster;

import io.metastore.Ports;
import io.metastore.tests.cluster.MemberConfig.Directories;
import io.metastore.tests.cluster.MemberConfig.Endpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates clusters of one product. When it is closed, it stops them and deletes their data. */
public final class Launcher implements AutoCloseable {
    /** Longer than any standstill of a busy machine. */
    private static final String STEADY_ELECTION_MILLIS = "6000";

    private final Setup setup;
    private final Path logs;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Member> joiners = new ArrayList<>();
    private final List<Network> networks = new ArrayList<>();
    private final List<LoopDisk> disks = new ArrayList<>();
    private final List<Path> data = new ArrayList<>();
    private @Nullable Cluster once;
    private boolean steady;

    /** Output goes to {@code <e2e.logs>/<scenario>/}. */
    public Launcher(Setup setup, String scenario) {
        this.setup = setup;
        this.logs = Path.of(System.getProperty("e2e.logs", "target/e2e-logs"), scenario);
    }

    public Setup setup() {
        return setup;
    }

    /** The directory for the output of the members and other results of a scenario. */
    public Path logs() {
        return logs;
    }

    /**
     * From now on, clusters keep their leader while the machine is busy. Each request then gets its
     * exact response, and none fails because of an election. Not for scenarios that stop leaders:
     * the next election takes several seconds.
     */
    public Launcher steady() {
        steady = true;
        return this;
    }

    /** Creates and starts a cluster, and waits until it is ready. */
    public Cluster start(String... moreFlags) {
        Cluster cluster = prepare(moreFlags);
        cluster.start();
        return cluster;
    }

    /** A cluster for all tests of a class. The first test starts it. */
    public Cluster startOnce(String... moreFlags) {
        if (once == null) {
            once = start(moreFlags);
        }
        return once;
    }

    /** The same as {@link #startOnce}, with a network between the members. */
    public Cluster startOnceInNetwork() {
        if (once == null) {
            prepareOnceInNetwork().start();
        }
        return prepareOnceInNetwork();
    }

    /** The same without starting it. */
    public Cluster prepareOnceInNetwork() {
        if (once == null) {
            once = prepareInNetwork();
        }
        return once;
    }

    /** Creates a cluster without starting it. */
    public Cluster prepare(String... moreFlags) {
        return prepare(Place.anywhere(newDirectory()), moreFlags);
    }

    /** The same with these ports in the members' peer URLs, for data that has them already. */
    public Cluster prepareAt(List<Integer> peerPorts, String... moreFlags) {
        List<Endpoints> endpoints =
                peerPorts.stream().map(port -> new Endpoints(Ports.next(), port, false)).toList();
        return prepare(Place.anywhere(newDirectory()), endpoints, moreFlags);
    }

    /** Creates a cluster without starting it. Its members communicate through a network. */
    public Cluster prepareInNetwork(String... moreFlags) {
        return prepare(Place.anywhere(newDirectory()).withNetwork(newNetwork()), moreFlags);
    }

    /** The same, but the first member stores all its data on the given disk. */
    public Cluster prepareInNetwork(SmallDisk disk, String... moreFlags) {
        Place place = Place.anywhere(newDirectory()).withNetwork(newNetwork());
        return prepare(place.withFirstOn(List.of(disk)), moreFlags);
    }

    private Network newNetwork() {
        Network network = new Network();
        networks.add(network);
        return network;
    }

    /**
     * Creates a cluster without starting it. Its members store all their data on the given disk.
     */
    public Cluster prepareOn(SmallDisk disk, String... moreFlags) {
        return prepare(Place.on(disk), moreFlags);
    }

    /** The same with a disk for each member. */
    public Cluster prepareOn(List<SmallDisk> ownDisks, String... moreFlags) {
        return prepare(Place.anywhere(newDirectory()).withFirstOn(ownDisks), moreFlags);
    }

    /** An empty disk, removed at the end. Needs root. */
    public LoopDisk newDisk(int megabytes) {
        return newDisk(newDirectory(), megabytes);
    }

    LoopDisk newDisk(Path mountPoint, int megabytes) {
        var disk = new LoopDisk(mountPoint, megabytes);
        disks.add(disk);
        return disk;
    }

    /** What {@link #newDisk} has created. */
    public List<LoopDisk> disks() {
        return disks;
    }

    /** An empty directory, deleted at the end. */
    public Path newDirectory() {
        try {
            Path root = Files.createTempDirectory("metastore-e2e-");
            data.add(root);
            return root;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Cluster prepare(Place place, String... moreFlags) {
        boolean securePeers = hasPeerTls(List.of(moreFlags));
        return prepare(
                place,
                names().stream()
                        .map(name -> endpoints(name, place.network(), securePeers))
                        .toList(),
                moreFlags);
    }

    private List<String> names() {
        return IntStream.range(0, setup.size()).mapToObj(i -> "m" + i).toList();
    }

    private Cluster prepare(Place place, List<Endpoints> endpoints, String... moreFlags) {
        try {
            int number = clusters.size() + 1;
            Files.createDirectories(logs);
            Cluster cluster =
                    new Cluster(
                            setup,
                            configs(place, endpoints, number, List.of(moreFlags)).stream()
                                    .map(config -> new Member(setup.product(), config))
                                    .toList(),
                            place.network());
            clusters.add(cluster);
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The environment of a cluster's members.
     *
     * @param root the directory for their data
     * @param enter the command prefix that makes the directory visible
     * @param first the environments of the first members, if they have their own
     * @param network the network between them, or null for direct connections
     */
    private record Place(
            Path root, List<String> enter, List<Place> first, @Nullable Network network) {
        static Place anywhere(Path root) {
            return new Place(root, List.of(), List.of(), null);
        }

        static Place on(SmallDisk disk) {
            return new Place(disk.mountPoint(), disk.enter(), List.of(), null);
        }

        Place withFirstOn(List<SmallDisk> disks) {
            return new Place(root, enter, disks.stream().map(Place::on).toList(), network);
        }

        Place withNetwork(Network other) {
            return new Place(root, enter, first, other);
        }

        Place of(int number) {
            return number < first.size() ? first.get(number) : this;
        }
    }

    private List<MemberConfig> configs(
            Place place, List<Endpoints> endpoints, int number, List<String> moreFlags)
            throws IOException {
        List<String> names = names();
        String initialCluster =
                IntStream.range(0, setup.size())
                        .mapToObj(i -> names.get(i) + "=" + endpoints.get(i).peerUrl())
                        .collect(Collectors.joining(","));
        List<MemberConfig> configs = new ArrayList<>();
        for (int i = 0; i < setup.size(); i++) {
            Path output = logs.resolve(number + "-" + names.get(i) + ".log");
            Files.deleteIfExists(output);
            Directories directories =
                    new Directories(
                            place.of(i).root().resolve(names.get(i)), output, place.of(i).enter());
            configs.add(
                    new MemberConfig(
                            names.get(i),
                            endpoints.get(i),
                            directories,
                            initialCluster,
                            false,
                            flags(i, moreFlags)));
        }
        return configs;
    }

    private static boolean hasPeerTls(List<String> flags) {
        return flags.contains("--peer-cert-file") || flags.contains("--peer-auto-tls");
    }

    private Endpoints endpoints(String name, @Nullable Network network, boolean securePeers) {
        int clientPort = Ports.next();
        int peerPort = Ports.next();
        return network == null
                ? new Endpoints(clientPort, peerPort, securePeers)
                : new Endpoints(clientPort, peerPort, network.open(name, peerPort), securePeers);
    }

    /** The flags of the scenario come last, so that they take precedence. */
    private List<String> flags(int number, List<String> moreFlags) {
        List<String> flags = new ArrayList<>(setup.storage().flags(number));
        if (steady && setup.size() > 1) {
            flags.addAll(List.of("--election-timeout", STEADY_ELECTION_MILLIS));
        }
        flags.addAll(moreFlags);
        return flags;
    }

    /**
     * Creates a member that will join the given ones, without starting it. Add it to their cluster
     * first.
     */
    public Member prepareJoiner(String name, List<Member> others, String... moreFlags) {
        return prepareJoiner(
                name, others, endpoints(name, null, hasPeerTls(List.of(moreFlags))), moreFlags);
    }

    /** The same for a cluster with a network between its members. */
    public Member prepareJoiner(
            String name, List<Member> others, Network network, String... moreFlags) {
        Member member = prepareJoiner(name, others, endpoints(name, network, false), moreFlags);
        network.admit(member);
        return member;
    }

    private Member prepareJoiner(
            String name, List<Member> others, Endpoints endpoints, String... moreFlags) {
        String initialCluster =
                others.stream()
                                .map(other -> other.name() + "=" + other.peerUrl() + ",")
                                .collect(Collectors.joining())
                        + name
                        + "="
                        + endpoints.peerUrl();
        Directories directories =
                new Directories(
                        newDirectory().resolve(name),
                        logs.resolve(clusters.size() + "-joined-" + name + ".log"),
                        List.of());
        MemberConfig config =
                new MemberConfig(
                        name,
                        endpoints,
                        directories,
                        initialCluster,
                        true,
                        flags(joiners.size() + 1, List.of(moreFlags)));
        Member member = new Member(setup.product(), config);
        joiners.add(member);
        return member;
    }

    /** An address at which nothing listens. */
    public String freeUrl() {
        return "http://127.0.0.1:" + Ports.next();
    }

    /** The last output lines of all clusters. */
    public String tails() {
        return Stream.concat(
                        clusters.stream().map(Cluster::tails),
                        joiners.stream().map(joiner -> joiner.log().tail()))
                .collect(Collectors.joining("\n"));
    }

    /** Stops the members that only one test needed, so that they do not slow down the next one. */
    public void endTest() {
        joiners.forEach(Member::end);
        clusters.stream().filter(cluster -> cluster != once).forEach(Cluster::end);
    }

    @Override
    public void close() {
        // First, because a process that waits for a frozen disk cannot be killed.
        disks.forEach(LoopDisk::close);
        joiners.forEach(Member::close);
        clusters.forEach(Cluster::close);
        networks.forEach(Network::close);
        if (!Boolean.getBoolean("e2e.keep")) {
            data.forEach(Folders::delete);
        }
    }
}
