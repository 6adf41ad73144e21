package io.metastore.operator.plan;

import io.metastore.api.MemberTrouble;
import java.util.List;
import java.util.Set;

/**
 * The status that the member in a pod has reported.
 *
 * @param leaderId ID of the leader; 0 if there is none
 * @param corrupt IDs of the members that the alarm CORRUPT names; 0 for an alarm that names none
 * @param troubles why it is unfit for writes
 */
public record Answer(
        long memberId,
        long leaderId,
        long appliedIndex,
        Set<Long> corrupt,
        Refusal refusal,
        Usage usage,
        List<MemberTrouble> troubles) {
    public Answer(long memberId, long leaderId, long appliedIndex) {
        this(memberId, leaderId, appliedIndex, Set.of(), Refusal.None, Usage.UNKNOWN, List.of());
    }
}
