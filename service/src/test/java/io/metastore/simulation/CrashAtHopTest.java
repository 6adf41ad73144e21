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

/**
 * A member crashes after every hop there is, as leader, as follower and while it catches up.
 * Without {@code -Pfull}, one such crash after each hop is enough.
 */
@Tag("any-java")
class CrashAtHopTest {
    private static final long SEED = 1;
    private static final List<Integer> OCCASIONS = Seeds.areMany() ? List.of(1, 3) : List.of(1);

    @Test
    void a_crash_after_any_hop_harms_nobody() {
        assertThat(Hops.ALL.parallelStream().filter(hop -> !isReached(hop))).isEmpty();
    }

    private static boolean isReached(String hop) {
        if (!Seeds.areMany()) {
            return places(hop).anyMatch(CrashAtHopTest::crashes);
        }
        return places(hop).filter(CrashAtHopTest::crashes).count() > 0;
    }

    private static boolean crashes(Place place) {
        return Simulation.run(SEED, place).counts().containsKey(CrashAtHop.name(place.hop()));
    }

    /** The first victim differs from hop to hop. */
    private static Stream<Place> places(String hop) {
        int first = Hops.ALL.indexOf(hop);
        Victim[] victims = Victim.values();
        return IntStream.range(first, first + victims.length)
                .mapToObj(i -> victims[i % victims.length])
                .flatMap(victim -> OCCASIONS.stream().map(times -> new Place(victim, hop, times)));
    }
}
