package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.simulation.CrashAtHop.Place;
import io.metastore.simulation.CrashAtHop.Victim;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * A member crashes after every hop there is, as leader, as follower and while it catches up. Each
 * seed stands for a hop. With a fixed seed, one such crash after it is enough.
 */
@Tag("slow")
class CrashAtHopTest {
    private static final int HOPS = Hops.ALL.size();

    @Test
    @Tag("seeded")
    void a_crash_after_any_hop_harms_nobody(TestInfo test) {
        Seeds.of(test, HOPS).few(1).neverMore().forEachInParallel(CrashAtHopTest::crash);
    }

    private static void crash(long seed) {
        String hop = Hops.ALL.get((int) (seed % HOPS));
        long life = 1 + seed / HOPS;
        if (seed < HOPS) {
            assertThat(places(hop, List.of(1)).anyMatch(place -> crashes(life, place)))
                    .as("%s is reached", hop)
                    .isTrue();
        } else {
            // A new life may never reach a rare hop.
            places(hop, List.of(1, 3)).forEach(place -> Simulation.run(life, place));
        }
    }

    private static boolean crashes(long life, Place place) {
        return Simulation.run(life, place).counts().containsKey(CrashAtHop.name(place.hop()));
    }

    /** The first victim differs from hop to hop. */
    private static Stream<Place> places(String hop, List<Integer> occasions) {
        int first = Hops.ALL.indexOf(hop);
        Victim[] victims = Victim.values();
        return IntStream.range(first, first + victims.length)
                .mapToObj(i -> victims[i % victims.length])
                .flatMap(victim -> occasions.stream().map(times -> new Place(victim, hop, times)));
    }
}
