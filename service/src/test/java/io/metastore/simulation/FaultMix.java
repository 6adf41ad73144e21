package io.metastore.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Faults of several machines and links at once, and the majorities that could work in spite of
 * them. Members have the numbers from 0, which is the one that leads before the first fault.
 */
record FaultMix(int size, List<Fault> faults) {
    enum Kind {
        STALLED_DISK,
        STALLED_LOG,
        SLOW_DISK,
        FULL_DISK,
        THROTTLED,
        PAUSED,
        KILLED,

        /** The other kinds are those of links. This one loses the packets in both directions. */
        CUT,
        CUT_ONE_WAY,
        NO_DIALING,
        REFUSED;

        boolean isOfLink() {
            return compareTo(CUT) >= 0;
        }
    }

    /**
     * @param other the second end of a link; otherwise the member itself
     */
    record Fault(Kind kind, int member, int other) {
        Fault(Kind kind, int member) {
            this(kind, member, member);
        }

        @Override
        public String toString() {
            return kind + " " + member + (kind.isOfLink() ? ">" + other : "");
        }
    }

    private static final Set<Kind> NO_SYNCS =
            Set.of(Kind.STALLED_DISK, Kind.STALLED_LOG, Kind.PAUSED, Kind.KILLED);

    /** The leader's disk stalls, and something else is wrong with its link or with a follower. */
    static FaultMix stalledLeaderAnd(Kind kind) {
        Fault second = kind.isOfLink() ? new Fault(kind, 0, 1) : new Fault(kind, 1);
        return new FaultMix(3, List.of(new Fault(Kind.STALLED_DISK, 0), second));
    }

    /** Most of the faults are near the leader, where they matter most. */
    static FaultMix drawn(int size, SplittableRandom random) {
        List<Fault> faults = new ArrayList<>();
        if (random.nextBoolean()) {
            faults.add(new Fault(random.nextBoolean() ? Kind.STALLED_DISK : Kind.STALLED_LOG, 0));
        }
        for (int more = 1 + random.nextInt(size == 3 ? 2 : 6); more > 0; more--) {
            Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
            int one = kind.isOfLink() && random.nextBoolean() ? 0 : random.nextInt(size);
            int other = kind.isOfLink() ? (one + 1 + random.nextInt(size - 1)) % size : one;
            faults.add(
                    random.nextBoolean()
                            ? new Fault(kind, one, other)
                            : new Fault(kind, other, one));
        }
        return new FaultMix(size, faults);
    }

    boolean has(int member, Kind kind) {
        return faults.contains(new Fault(kind, member));
    }

    boolean hasAny(Kind kind) {
        return faults.stream().anyMatch(fault -> fault.kind() == kind);
    }

    boolean runs(int member) {
        return !has(member, Kind.PAUSED) && !has(member, Kind.KILLED);
    }

    boolean syncs(int member) {
        return NO_SYNCS.stream().noneMatch(kind -> has(member, kind));
    }

    /** Whether two members run, and nothing is wrong between them in either direction. */
    boolean connects(int one, int other) {
        return runs(one)
                && runs(other)
                && faults.stream()
                        .filter(fault -> fault.kind().isOfLink())
                        .noneMatch(
                                link ->
                                        (link.member() == one && link.other() == other)
                                                || (link.member() == other && link.other() == one));
    }

    /** All smallest majorities whose members sync and reach each other. */
    List<List<Integer>> workingMajorities() {
        return IntStream.range(0, 1 << size)
                .filter(bits -> Integer.bitCount(bits) == size / 2 + 1)
                .mapToObj(
                        bits ->
                                IntStream.range(0, size)
                                        .filter(member -> (bits >> member & 1) == 1)
                                        .boxed()
                                        .toList())
                .filter(members -> members.stream().allMatch(one -> worksWith(one, members)))
                .toList();
    }

    private boolean worksWith(int one, List<Integer> members) {
        return syncs(one) && members.stream().allMatch(other -> connects(one, other));
    }

    /** Whether a member and those that are connected with it are a majority. */
    boolean isAnswered(int member) {
        return IntStream.range(0, size).filter(other -> connects(member, other)).count() > size / 2;
    }
}
