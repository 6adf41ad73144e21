package io.metastore.operator.member;

import java.util.Set;

/**
 * What a member says about the work that members do by themselves.
 *
 * @param corrupt IDs of the members that the alarm CORRUPT names; 0 for an alarm that names none
 * @param repairObstacle why it refuses a repair as the leader; empty if it refuses none
 */
public record MemberDuties(Set<Long> corrupt, String repairObstacle) {
    public static final MemberDuties NONE = new MemberDuties(Set.of(), "");
}
