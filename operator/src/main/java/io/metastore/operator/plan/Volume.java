package io.metastore.operator.plan;

import java.util.OptionalLong;

/**
 * The persistent volume claim of a pod.
 *
 * @param memberId ID of the member whose data it contains; empty if it was never used
 * @param small whether it is smaller than desired
 * @param younger whether it is newer than its pod, which means that the pod has used another volume
 * @param otherLineage whether it is marked as having data of another lineage
 */
public record Volume(
        int ordinal,
        String uid,
        OptionalLong memberId,
        boolean terminating,
        boolean small,
        boolean younger,
        boolean otherLineage) {}
