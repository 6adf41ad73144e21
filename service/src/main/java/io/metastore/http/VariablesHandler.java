package io.metastore.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.metastore.http.response.PlainText;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code /debug/vars}, with one variable on each line, as etcd does. Everybody may read it,
 * so the command line has no arguments. Event loop.
 */
public final class VariablesHandler implements Handler<RoutingContext> {
    private static final String PAGE =
            """
            {
            "cmdline": ["metastore"],
            "file_descriptor_limit": %s,
            "memstats": %s,
            "raft.status": %s
            }
            """;

    private final Supplier<JsonObject> raftStatus;

    public VariablesHandler(Supplier<JsonObject> raftStatus) {
        this.raftStatus = raftStatus;
    }

    @Override
    public void handle(RoutingContext routing) {
        if (PlainText.allowsGet(routing.request())) {
            routing.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/json; charset=utf-8")
                    .end(PAGE.formatted(filesMax(), memory().encode(), raftStatus.get().encode()));
        }
    }

    private static long filesMax() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : 0;
    }

    /** Those of Go's figures that the JVM has, too. */
    private static JsonObject memory() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        MemoryUsage heap = memory.getHeapMemoryUsage();
        long collections = 0;
        long pauseMillis = 0;
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        for (GarbageCollectorMXBean collector : collectors) {
            collections += collector.getCollectionCount();
            pauseMillis += collector.getCollectionTime();
        }
        return new JsonObject()
                .put("Alloc", heap.getUsed())
                .put("Sys", heap.getCommitted() + memory.getNonHeapMemoryUsage().getCommitted())
                .put("HeapAlloc", heap.getUsed())
                .put("HeapSys", heap.getCommitted())
                .put("HeapIdle", heap.getCommitted() - heap.getUsed())
                .put("HeapInuse", heap.getUsed())
                .put("PauseTotalNs", TimeUnit.MILLISECONDS.toNanos(pauseMillis))
                .put("NumGC", collections);
    }
}
