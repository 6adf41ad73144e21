package io.metastore.simulation;

import io.metastore.simulation.Simulation.Plan;
import io.metastore.simulation.Simulation.Result;
import io.metastore.simulation.careless.CarelessLife;
import io.metastore.simulation.jvm.Jvm;
import io.metastore.simulation.jvm.Workaround;
import io.metastore.simulation.process.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.LongStream;

/** Lives of clusters with the real consensus. src/test/checks/consensus.sh starts this program. */
public final class RealLives {
    private static final Plan FAULTS = plan(0, 5, 150, Faults::new, 0);
    private static final Plan MEMBERS = plan(0, 5, 150, MemberChanges::new, 0);

    /** The remainder of the seed chooses one. */
    private static final List<Plan> PLANS =
            List.of(
                    FAULTS,
                    MEMBERS,
                    plan(0, 4, 300, TenantChanges::new, TenantChanges.NUMBERS),
                    new Plan(3, 5, 150, 14_000, ForcedCluster::new),
                    plan(3, 5, 150, StandbySite::new, 0),
                    MEMBERS,
                    FAULTS.withFeatures(),
                    MEMBERS.withFeatures(),
                    new Plan(3, 5, 300, 18_000, Repair::drawn),
                    plan(3, 5, 150, LateHandOvers::new, 0));

    /** Seeds below 1,000 choose among the first plans, so that the kept ones keep their lives. */
    private static final int FIRST_PLANS = 8;

    /** From 1,000 on, the next to last digit chooses these. It is one that no kept seed had. */
    private static final Map<Long, Plan> PLANS_BY_TENS =
            Map.of(
                    4L,
                    new Plan(2, 8, 40, 12_000, MemberChanges::ofTwoVoters),
                    5L,
                    plan(0, 5, 150, LogDrops::new, 0));

    /** From here up to the mixed faults, the last digit chooses among {@link #SICK_PLANS}. */
    private static final long FIRST_SICK_SEED = 1_000_000_000;

    private static final Plan SICK = new Plan(3, 5, 100, 14_000, SickMachines::new);
    private static final List<Plan> SICK_PLANS =
            List.of(
                    unnoticed(UnnoticedFault.Kind.FOLLOWER_STALLS),
                    unnoticed(UnnoticedFault.Kind.LEADER_STALLS),
                    unnoticed(UnnoticedFault.Kind.LEADER_IS_KILLED),
                    unnoticed(UnnoticedFault.Kind.ONE_FOLLOWER_IS_REFUSED),
                    unnoticed(UnnoticedFault.Kind.ALL_STALL),
                    new Plan(3, 8, 100, 12_000, SickMachines::withReadsByLease),
                    SICK,
                    SICK,
                    SICK.withFeatures(),
                    new Plan(5, 5, 150, 14_000, SickMachines::new));

    /** From here up to the careless lives, several faults come at once. */
    private static final long FIRST_MIXED_SEED = 1_900_000_000;

    /** The first of these seeds have a stalled leader, and one of these faults beside it. */
    private static final List<FaultMix.Kind> SECOND_FAULTS =
            List.of(FaultMix.Kind.CUT, FaultMix.Kind.THROTTLED, FaultMix.Kind.FULL_DISK);

    /** The seeds of the gate. Those with a comment have found a fault. */
    private static final long[] FIXED = {
        3,
        1,
        6,
        10,
        17,
        1008,
        1029, // With a lease, the last one has a stale read.
        13, // A removed member runs on if it does not know the leader.
        249, // A voter with an empty log refuses each pre-vote.
        345, // An only voter that steps down while it adds a second one calls no election.
        590966031, // A new leader sends entries that a snapshot has just replaced.
        645135485, // A leader reads an entry that it has just discarded.
        518127891, // Only the voter that is being removed has its removal in the log.
        1042, // A new leader confirms a read while two voters become one.
        1054,
        740000119, // A candidate forgets its term at a late request, and leads without commits.
        730000122, // A removed tenant tells a keepalive that its lease is gone.
        1_000_000_000,
        1_000_000_001,
        1_000_000_002,
        1_000_000_003,
        1_000_000_004,
        1_000_000_005,
        1_000_000_006,
        1_900_000_000,
        1_900_000_001,
        1_900_000_002,
        2_000_000_000, // Disks are put back to two different moments.
        2_000_000_001, // Members are restored from unequal backups.
        2_000_000_002, // Lost members return after --force-new-cluster.
        2_000_000_003, // The member that has founded the cluster alone loses its disk.
        2_000_000_004,
        2_000_000_005,
        2_000_000_006, // A second restore from the same file forgets a member.
        2_000_000_007, // Members are restored without their flags.
        2_000_000_008, // An empty member is forced.
        2_000_000_009, // A member is forced against a working majority.
        2_000_000_010, // The older one of two survivors is forced.
        2_000_000_011, // The data of an old release starts beside a restored cluster.
        2_000_000_013, // Nobody makes a mistake.
    };

    /** What the fixed seeds, or many others, must have gone through together. */
    private static final List<String> EXERCISED =
            List.of(
                    "ADD_LEARNER",
                    "ADD_VOTER",
                    "REMOVE_VOTER",
                    "damage noticed",
                    "elections",
                    "forced clusters",
                    "hand-overs",
                    "locks",
                    "logs dropped",
                    "names lost",
                    "removals interrupted",
                    "searches with an index",
                    "snapshots installed",
                    "writes of a user",
                    "writes torn");

    private static final int MANY = 100;
    private static final int LIFE_SECONDS_MAX = 600;

    private final Path directory = Path.of(System.getProperty("lives.directory"));
    private final int times = Integer.getInteger("lives.times", 1);
    private final Consumer<Object> trace =
            Boolean.getBoolean("lives.trace") ? System.out::println : line -> {};
    private final Timer watchdog = new Timer(true);
    private final Map<String, Long> totals = new TreeMap<>();
    private int failures;

    private RealLives() {}

    private static Plan plan(
            int size,
            int clients,
            long pauseMillisMax,
            Function<Cluster, Script> script,
            int tenants) {
        Function<Cluster, Script> harder =
                cluster -> new MachineFaults(cluster, script.apply(cluster));
        return new Plan(size, clients, pauseMillisMax, 12_000, harder, tenants, false);
    }

    /**
     * @param arguments the first seed and how many; none for the fixed seeds
     */
    public static void main(String[] arguments) throws IOException {
        logToTrace();
        var lives = new RealLives();
        if (arguments.length == 0) {
            lives.run(FIXED, true);
        } else {
            long first = Long.parseLong(arguments[0]);
            long count = arguments.length > 1 ? Long.parseLong(arguments[1]) : 1;
            lives.run(LongStream.range(first, first + count).toArray(), count >= MANY);
        }
    }

    private void run(long[] seeds, boolean enough) throws IOException {
        for (long seed : seeds) {
            try {
                Result result = live(seed);
                requireSame(seed, result, Math.max(times - 1, seed == FIXED[0] ? 1 : 0));
                result.counts().forEach((what, count) -> totals.merge(what, count, Long::sum));
                String work =
                        isCareless(seed)
                                ? result.counts().get("writes") + " writes"
                                : "%d entries, %d answers"
                                        .formatted(result.entries(), result.answers());
                System.out.printf(
                        "seed %d: %d steps, %s, digest %016x%n",
                        seed, result.steps(), work, result.digest());
            } catch (SimulationFailure failure) {
                report(seed, failure);
                if (Workaround.out() != null) {
                    System.out.println("A failure is expected without " + Workaround.out() + ".");
                    return;
                }
            }
        }
        System.out.println(totals);
        Acknowledged.require(
                Workaround.out() == null, "no seed fails without %s", Workaround.out());
        Acknowledged.require(failures == 0, "%d of %d seeds fail", failures, seeds.length);
        for (String what : exercisedFrom(seeds[0])) {
            Acknowledged.require(!enough || totals.containsKey(what), "no life had: %s", what);
        }
    }

    private void requireSame(long seed, Result first, int repetitions) throws IOException {
        for (int done = 0; done < repetitions; done++) {
            Result again = live(seed);
            if (!again.equals(first)) {
                throw new SimulationFailure(
                        "seed %d gives %s and then %s; set TIMES to repeat it"
                                .formatted(seed, first, again),
                        null);
            }
        }
    }

    private static Plan unnoticed(UnnoticedFault.Kind kind) {
        return new Plan(
                3,
                3,
                300,
                UnnoticedFault.ACTIVE_MILLIS,
                cluster -> new UnnoticedFault(cluster, kind));
    }

    private static Plan mixed(long number) {
        FaultMix.Kind second =
                number < SECOND_FAULTS.size() ? SECOND_FAULTS.get((int) number) : null;
        return new Plan(
                second != null || number % 2 == 0 ? 3 : 5,
                3,
                300,
                MixedFaults.ACTIVE_MILLIS,
                cluster -> new MixedFaults(cluster, second));
    }

    private static List<String> exercisedFrom(long seed) {
        if (isCareless(seed)) {
            return CarelessLife.EXERCISED;
        }
        if (seed >= FIRST_MIXED_SEED) {
            return List.of("hand-overs", "leaders kept for reads");
        }
        return seed < FIRST_SICK_SEED
                ? EXERCISED
                : List.of("times left promised", "POWER_CUT_AHEAD_OF_THE_LOG", "locks");
    }

    private static Plan planOf(long seed) {
        if (seed >= FIRST_MIXED_SEED) {
            return mixed(seed - FIRST_MIXED_SEED);
        }
        if (seed >= FIRST_SICK_SEED) {
            return SICK_PLANS.get((int) (seed % SICK_PLANS.size()));
        }
        return seed < 1000
                ? PLANS.get((int) (seed % FIRST_PLANS))
                : PLANS_BY_TENS.getOrDefault(
                        seed / 10 % 10, PLANS.get((int) (seed % PLANS.size())));
    }

    private Result live(long seed) throws IOException {
        TimerTask limit = limit(seed);
        try (var hosts = new RealHosts(directory)) {
            return isCareless(seed)
                    ? liveCarelessly(seed)
                    : Simulation.run(seed, planOf(seed), hosts, trace);
        } finally {
            limit.cancel();
        }
    }

    private static boolean isCareless(long seed) {
        return seed >= CarelessLife.FIRST_SEED;
    }

    private Result liveCarelessly(long seed) throws IOException {
        var scheduler = new Scheduler(seed);
        scheduler.readNotes(trace);
        try (var life = new CarelessLife(scheduler, directory)) {
            life.live(seed);
        } catch (AssertionError | RuntimeException e) {
            String steps = String.join(System.lineSeparator(), scheduler.lastSteps());
            throw new SimulationFailure("seed %d: %s%n%s".formatted(seed, e, steps), e);
        }
        return new Result(scheduler.digest(), scheduler.steps(), 0, 0, 0, scheduler.counts());
    }

    /**
     * A step never ends if it waits for something that is not simulated. The seconds are counted,
     * so that the process may be suspended.
     */
    private TimerTask limit(long seed) {
        Thread carrier = Thread.currentThread();
        var limit =
                new TimerTask() {
                    private int seconds;

                    @Override
                    public void run() {
                        if (++seconds < LIFE_SECONDS_MAX) {
                            return;
                        }
                        System.out.println(List.of(carrier.getStackTrace()));
                        System.out.println("seed " + seed + " hangs. " + repeat(seed));
                        Runtime.getRuntime().halt(1);
                    }
                };
        watchdog.schedule(limit, 1000, 1000);
        return limit;
    }

    /** Only the first failure comes with the end of its trace. */
    private void report(long seed, SimulationFailure failure) {
        if (failures++ == 0 && Workaround.out() == null) {
            failure.printStackTrace(System.out);
        }
        System.out.println("FAILED " + failure.getMessage().lines().findFirst().orElse(""));
        System.out.println(repeat(seed));
    }

    private static String repeat(long seed) {
        String without = Workaround.out() == null ? "" : "WITHOUT=" + Workaround.out() + " ";
        return "To repeat it: %sTRACE=1 src/test/checks/consensus.sh %d".formatted(without, seed);
    }

    private static void logToTrace() {
        var text = new SimpleFormatter();
        Logger root = Logger.getLogger("");
        List.of(root.getHandlers()).forEach(root::removeHandler);
        root.setLevel(Level.INFO);
        root.addHandler(
                new Handler() {
                    @Override
                    public void publish(LogRecord record) {
                        Throwable cause = record.getThrown();
                        String where =
                                cause == null
                                        ? ""
                                        : ": " + cause + " at " + List.of(cause.getStackTrace());
                        Jvm.log(text.formatMessage(record) + where);
                    }

                    @Override
                    public void flush() {
                        // Nothing is buffered.
                    }

                    @Override
                    public void close() {
                        // Nothing is open.
                    }
                });
    }
}
