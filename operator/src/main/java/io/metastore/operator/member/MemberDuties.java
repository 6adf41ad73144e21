package io.metastore.operator.member;

import java.util.Set;

/**
 * What a member says about the work that members do by themselves.
 *
 * @param corrupt IDs of the members that the alarm CORRUPT names; 0 for an alarm that names none
 * @param canRepair whether the level of the cluster allows repairs
 * @param repairObstacle why it refuses a repair as the leader; empty if it refuses none
 * @param hasPriority whether its program knows priorities for the leadership
 */
public record MemberDuties(
        Set<Long> corrupt, boolean canRepair, String repairObstacle, boolean hasPriority) {
    public static final MemberDuties NONE = new MemberDuties(Set.of(), false, "", false);
}
