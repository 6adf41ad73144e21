package io.metastore.operator.plan;

/**
 * The stateful set: its number of pods and the template for new ones.
 *
 * @param missingPod the trouble of each pod that it should have and does not
 * @param otherClaimSize whether it creates claims of another size than the desired one
 */
public record Fleet(int replicas, String template, Trouble missingPod, boolean otherClaimSize) {

    public Fleet(int replicas, String template) {
        this(replicas, template, Trouble.RESTARTING, false);
    }
}
