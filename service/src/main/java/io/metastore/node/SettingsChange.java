package io.metastore.node;

/** Passes the reloadable settings to the parts of a running node. Any thread. */
public final class SettingsChange {
    private SettingsChange() {}

    /** None of them affects what an entry of the log does, so members may differ in all. */
    public static void apply(Node node, NodeSettings settings) {
        node.tenant().guards().setQuotaBytes(settings.space().quotaBytes());
        node.tenant().maintenance().compaction().setAutomatic(settings.compaction().automatic());
        node.meter.setSlowNanos(settings.slowApplyMillis() * 1_000_000);
        node.cluster().setLeaderPriority(settings.placement().leaderPriority());
        node.tenant().kv().setLimits(settings.kvLimits());
        node.tenant().watches().setLimits(settings.watches());
        node.tenant().leases().setMax(settings.requests().leasesMax());
        node.tenant().lockWaiters().setMax(settings.requests().lockWaitersMax());
        node.replication.reads().setWaitingMax(settings.requests().waitingReadsMax());
        node.proposals().setWaitingMax(settings.proposals().queuedCommandsMax());
        node.tenant()
                .authentication()
                .setWaitingPasswordsMax(settings.auth().waitingPasswordsMax());
    }
}
