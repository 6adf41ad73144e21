package io.metastore.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.log.LogLine;
import org.junit.jupiter.api.Test;

/** Which lines a member remembers. */
final class TimelineTest {
    private final Timeline timeline = new Timeline(() -> 7);

    @Test
    void it_has_what_changed_and_no_reminders() {
        Watched cluster = new Watched(3);
        cluster.pass(1000).forEach(timeline::add);
        cluster.away.add(2L);
        cluster.alarms.add(AlarmMember.newBuilder().setAlarm(AlarmType.NOSPACE).build());
        cluster.pass(300_000).forEach(timeline::add);
        cluster.away.clear();
        cluster.alarms.clear();
        cluster.pass(1000).forEach(timeline::add);

        assertThat(timeline.entries())
                .extracting(Timeline.Entry::kind)
                .containsExactlyInAnyOrder(
                        "leader", "member-down", "alarm", "member-back", "alarm-cleared");
    }

    @Test
    void a_member_that_was_never_met_is_not_said_to_have_failed_now() {
        Watched cluster = new Watched(3);
        cluster.away.add(2L);
        cluster.pass(60_000).forEach(timeline::add);

        assertThat(timeline.entries())
                .extracting(Timeline.Entry::kind)
                .containsExactly("leader", "member-missing");
    }

    @Test
    void frequent_events_push_out_only_their_own_kind() {
        timeline.add(LogLine.info("elected").event("leader"));
        for (int i = 1; i <= 60; i++) {
            timeline.add(LogLine.info("compaction " + i).event("compaction"));
        }

        assertThat(timeline.entries())
                .extracting(entry -> entry.line().message())
                .hasSize(Timeline.EVENTS_PER_KIND_MAX + 1)
                .contains("elected", "compaction 11", "compaction 60");
    }
}
