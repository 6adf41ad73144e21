package io.metastore.app.config;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The settings in effect. Whoever uses a reloadable setting reads it here each time, or follows the
 * changes. {@code node.SettingsChange} passes them on to the parts of the node. Any thread.
 */
public final class CurrentConfig {
    private final List<Consumer<NodeConfig>> followers = new ArrayList<>();
    private volatile NodeConfig config;

    public CurrentConfig(NodeConfig started) {
        config = started;
    }

    public NodeConfig get() {
        return config;
    }

    /** Passes the settings now and after each change. The follower must neither block nor fail. */
    public synchronized void follow(Consumer<NodeConfig> follower) {
        followers.add(follower);
        follower.accept(config);
    }

    public synchronized void set(NodeConfig reloaded) {
        config = reloaded;
        followers.forEach(follower -> follower.accept(reloaded));
    }
}
