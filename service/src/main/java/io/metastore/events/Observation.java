package io.metastore.events;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.Member;
import java.util.List;
import java.util.Map;

/**
 * The state of the cluster as one member sees it.
 *
 * @param self the id of this member
 * @param settled whether it has applied the log that existed when it started. Before that, it sees
 *     a past state
 * @param troubled whether it cannot do its work, and so may not learn of a leader
 * @param answering the members that answered the last request, with the number of entries that each
 *     is behind
 */
public record Observation(
        long self,
        boolean settled,
        boolean troubled,
        List<Member> members,
        Leader leader,
        Map<Long, Long> answering,
        List<AlarmMember> alarms) {
    public Observation {
        members = List.copyOf(members);
        answering = Map.copyOf(answering);
        alarms = List.copyOf(alarms);
    }

    /**
     * @param id 0 if there is none
     */
    public record Leader(long id, long term) {}
}
