package io.metastore.operator.plan;

/**
 * The part of the specification that the planner needs.
 *
 * @param template digest of the pod template
 * @param rolls whether the operator restarts pods with an outdated template
 * @param deletesVolumes whether the volumes of removed members are deleted
 * @param placesLeader whether members have priorities. A leader that leaves then chooses its
 *     successor itself, because a move by the operator would suspend them for ten minutes
 */
public record DesiredState(
        int replicas,
        String template,
        boolean paused,
        boolean rolls,
        boolean deletesVolumes,
        boolean placesLeader) {
    public DesiredState(
            int replicas, String template, boolean paused, boolean rolls, boolean deletesVolumes) {
        this(replicas, template, paused, rolls, deletesVolumes, false);
    }

    DesiredState withTemplate(String other) {
        return new DesiredState(replicas, other, paused, rolls, deletesVolumes, placesLeader);
    }
}
