package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.events.Timeline;
import io.metastore.node.membership.ClusterTimeline.Told;
import io.metastore.peer.TimelineEvent;
import io.metastore.peer.TimelineResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterTimelineTest {
    @Test
    void silent_members_and_kinds_that_have_reached_their_limit_are_named() {
        var own =
                TimelineResponse.newBuilder()
                        .addEvents(TimelineEvent.newBuilder().setKind("start"));
        for (int i = 0; i < Timeline.EVENTS_PER_KIND_MAX; i++) {
            own.addEvents(TimelineEvent.newBuilder().setKind("leader").setUnixMillis(i));
        }

        var joined =
                ClusterTimeline.join(
                        List.of(
                                new Told("m1", own.build()),
                                new Told("m2", null),
                                new Told("", null)));

        assertThat(joined.events()).hasSize(Timeline.EVENTS_PER_KIND_MAX + 1);
        assertThat(joined.missing()).containsExactly("m2");
        assertThat(joined.cut()).containsExactly("leader");
    }
}
