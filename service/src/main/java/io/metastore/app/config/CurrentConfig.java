package io.metastore.app.config;

import io.metastore.settings.SettingValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The settings in effect. Whoever uses a reloadable setting reads it here each time, or follows the
 * changes. Any thread.
 */
public final class CurrentConfig {
    private final List<Consumer<NodeConfig>> followers = new ArrayList<>();
    private volatile NodeConfig config;
    private volatile SettingValues values;

    public CurrentConfig(NodeConfig started) {
        config = started;
        values = started.values();
    }

    public NodeConfig get() {
        return config;
    }

    public SettingValues values() {
        return values;
    }

    /** Passes the settings now and after each change. The follower must neither block nor fail. */
    public synchronized void follow(Consumer<NodeConfig> follower) {
        followers.add(follower);
        follower.accept(config);
    }

    public synchronized void set(NodeConfig reloaded) {
        config = reloaded;
        values = reloaded.values();
        followers.forEach(follower -> follower.accept(reloaded));
    }
}
