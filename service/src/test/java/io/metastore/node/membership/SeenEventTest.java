package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The timelines of several members as one. */
final class SeenEventTest {
    private static SeenEvent seen(String by, long second, String kind, String fact, String value) {
        return new SeenEvent(second * 1000, kind, "info", "", Map.of(fact, value), List.of(by));
    }

    private static List<String> merged(SeenEvent... events) {
        return SeenEvent.merge(List.of(events)).stream()
                .map(event -> event.unixMillis() / 1000 + " " + event.kind() + event.seenBy())
                .toList();
    }

    @Test
    void what_several_members_saw_is_one_event_with_the_first_time() {
        assertThat(
                        merged(
                                seen("m1", 11, "member-down", "member-id", "3"),
                                seen("m1", 20, "member-back", "member-id", "3"),
                                seen("m2", 10, "member-down", "member-id", "3")))
                .containsExactly("20 member-back[m1]", "10 member-down[m1, m2]");
    }

    @Test
    void repeats_and_events_of_other_members_stay_apart() {
        assertThat(
                        merged(
                                seen("m1", 10, "member-down", "member-id", "3"),
                                seen("m1", 15, "member-down", "member-id", "3"),
                                seen("m2", 16, "member-down", "member-id", "1"),
                                seen("m2", 90, "member-down", "member-id", "3")))
                .hasSize(4);
    }

    @Test
    void a_member_that_starts_later_does_not_add_an_election() {
        assertThat(
                        merged(
                                seen("m1", 10, "leader", "term", "2"),
                                seen("m2", 9000, "leader", "term", "2"),
                                seen("m1", 9001, "leader", "term", "3")))
                .containsExactly("9001 leader[m1]", "10 leader[m1, m2]");
    }
}
