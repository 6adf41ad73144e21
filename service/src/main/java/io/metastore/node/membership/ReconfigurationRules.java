package io.metastore.node.membership;

/**
 * How the member list may change.
 *
 * @param strict whether to reject changes that could cost the cluster its majority
 * @param learnersMax how many learners the cluster may have
 * @param timeoutMillis how long a client waits until a change of members, or of the leader, has
 *     taken effect
 * @param autoRepair whether damaged members are replaced without a person
 * @param peerPort which new members can connect to this one
 */
public record ReconfigurationRules(
        boolean strict,
        int learnersMax,
        long timeoutMillis,
        boolean autoRepair,
        PeerPort peerPort) {}
