package io.metastore.app;

import static io.metastore.settings.LimitFlags.QUOTA_BACKEND_BYTES;
import static io.metastore.settings.MemberFlags.ELECTION_TIMEOUT;
import static io.metastore.settings.MemberFlags.HEARTBEAT_INTERVAL;
import static io.metastore.settings.OwnFlags.SHUTDOWN_TIMEOUT;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.UnixSocket;
import io.metastore.app.reload.ReloadSignal;
import io.metastore.app.reload.Reloads;
import io.metastore.app.reload.SettingsFiles;
import io.metastore.app.start.ServiceManager;
import io.metastore.app.stop.OrderlyStop;
import io.metastore.app.stop.StopDeadline;
import io.metastore.app.stop.StopSignals;
import io.metastore.connection.ConnectionExtension;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.jdk.Background;
import io.metastore.jdk.Threads;
import io.metastore.log.LogLine;
import io.metastore.log.LogOutputs;
import io.metastore.message.VertxInternals;
import io.metastore.node.Node;
import io.metastore.node.limits.SpaceLimits;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Says when the node, which {@link NodeStart} has started, serves, and waits for the end. */
public final class NodeApplication implements QuarkusApplication {
    private static final Logger LOG = Logger.getLogger(NodeApplication.class);

    private static final AtomicReference<@Nullable NodeConfig> GIVEN = new AtomicReference<>();

    private static final AtomicReference<SettingsFiles> FILES =
            new AtomicReference<>(SettingsFiles.NONE);

    private final Node node;
    private final Reloads reloads;
    private final NodeConfig config;
    private final CallRules calls;
    private final ExtraListeners listeners;
    private final OrderlyStop stop;
    private final Vertx vertx;

    NodeApplication(
            Node node,
            NodeConfig config,
            CallRules calls,
            ExtraListeners listeners,
            OrderlyStop stop,
            Vertx vertx,
            Reloads reloads) {
        this.reloads = reloads;
        this.node = node;
        this.config = config;
        this.calls = calls;
        this.listeners = listeners;
        this.stop = stop;
        this.vertx = vertx;
    }

    /**
     * Runs a node in this process until it ends.
     *
     * @param onExit gets the exit code, and the cause if the node did not start
     */
    public static void run(
            NodeConfig config, SettingsFiles files, BiConsumer<Integer, Throwable> onExit) {
        GIVEN.set(config);
        FILES.set(files);
        ConnectionExtension.enable();
        Quarkus.run(NodeApplication.class, onExit);
    }

    /** The settings of the node that runs in this process. */
    static NodeConfig config() {
        return Objects.requireNonNull(GIVEN.get(), "no node was started");
    }

    static SettingsFiles files() {
        return FILES.get();
    }

    @Override
    public int run(String... arguments) {
        // Not the whole configuration, which contains the keys for tokens.
        LOG.debugf("settings %s", config.changed());
        try (listeners) {
            listeners.start();
            VertxInternals.eventLoops(vertx).forEach(node.health()::watch);
            node.membership()
                    .onDeparture(
                            () ->
                                    CompletableFuture.runAsync(
                                            stop::run,
                                            task -> Threads.start("metastore-departure", task)));
            reloads.start();
            ReloadSignal.passTo(reloads::reloadUnasked);
            if (LaunchMode.current() == LaunchMode.NORMAL) {
                StopSignals.handle(this::stop);
            }
            if (config.member().storage() == NodeConfig.Storage.MEMORY) {
                warnOfQuota(config.values().get(QUOTA_BACKEND_BYTES));
            }
            vertx.setPeriodic(config.values().get(ELECTION_TIMEOUT), tick -> calls.checkLeader());
            node.ready().thenRun(Background.vital(this::announce));
            UnixSocket.ofServiceManager().map(ServiceManager::new).ifPresent(this::report);
            vertx.setTimer(StartMemory.DELAY_MILLIS, done -> releaseMemory());
            Quarkus.waitForExit();
            LogOutputs.ending();
        }
        return 0;
    }

    private void report(ServiceManager manager) {
        long timer =
                vertx.setPeriodic(
                        config.values().get(HEARTBEAT_INTERVAL),
                        tick -> {
                            if (!node.leadership().isKnown()) {
                                manager.withoutLeader();
                            }
                        });
        node.ready()
                .thenRunAsync(Background.vital(manager::serving))
                .thenRun(() -> vertx.cancelTimer(timer));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail
    private void releaseMemory() {
        var heap = ManagementFactory.getMemoryMXBean();
        var memory = new StartMemory(() -> heap.getHeapMemoryUsage().getUsed(), System::gc);
        vertx.executeBlocking(Executors.callable(Background.logged(memory::release)), false);
    }

    private void stop() {
        StopDeadline.start(config.values().get(SHUTDOWN_TIMEOUT).toMillis(), node.health());
        LOG.infof("%s is stopping after a signal", config.member().name());
        LogOutputs.ending();
        try {
            stop.run();
        } finally {
            Quarkus.asyncExit(0);
        }
    }

    private static void warnOfQuota(long quotaBytes) {
        if (quotaBytes > SpaceLimits.QUOTA_BYTES_SUGGESTED_MAX) {
            LOG.warnf(
                    "quota exceeds the maximum value quota-size-bytes=%d"
                            + " quota-maximum-size-bytes=%d",
                    quotaBytes, SpaceLimits.QUOTA_BYTES_SUGGESTED_MAX);
        }
    }

    /** Harnesses made for etcd wait for these lines. */
    private void announce() {
        // Bitnami's start script concludes from this line that the member still belongs to its
        // cluster. A removed member can connect too, so the line waits until a majority has
        // accepted this one.
        if (!node.cluster().isRemoved()
                && node.cluster().others().stream()
                        .anyMatch(
                                other -> !other.getIsLearner() && other.getClientURLsCount() > 0)) {
            LOG.info("established TCP streaming connection with remote peer");
        }
        LogLine.info("ready to serve client requests")
                .detail("name", config.member().name())
                .detail("member", Long.toHexString(node.identity().memberId()))
                .detail("cluster", Long.toHexString(node.identity().clusterId()))
                .detail("urls", config.urls().listenClientOrHttp())
                .to(LOG);
    }
}
