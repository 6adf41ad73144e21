package io.metastore.node;

/** Passes reloaded settings to the parts that do not read them by name. Any thread. */
public final class SettingsChange {
    private SettingsChange() {}

    /** None of them affects what an entry of the log does, so members may differ in all. */
    public static void apply(Node node, NodeSettings settings) {
        node.tenant().guards().setQuotaBytes(settings.space().quotaBytes());
        node.tenant().maintenance().compaction().setAutomatic(settings.compaction().automatic());
        node.cluster().setLeaderPriority(settings.placement().leaderPriority());
        node.tenant().watches().setLimits(settings.watches());
        node.tenants().change(settings);
        node.proposals().setWaitingMax(settings.proposals().queuedCommandsMax());
        node.tenant()
                .authentication()
                .setWaitingPasswordsMax(settings.auth().waitingPasswordsMax());
    }
}
