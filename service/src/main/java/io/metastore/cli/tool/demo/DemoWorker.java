package io.metastore.cli.tool.demo;

import java.io.FileNotFoundException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A client that registers itself under a lease, and holds a lock or waits for it. One thread. */
final class DemoWorker {
    private final String name;
    private @Nullable String lease;
    private int jobsDone;

    DemoWorker(String name) {
        this.name = name;
    }

    /** Renews the lease, and reports the worker's progress. */
    void heartbeat(DemoHttp member) throws IOException, InterruptedException {
        if (lease == null) {
            lease = queueForLock(member);
        }
        try {
            member.post("/api/v1/leases/" + lease + "/keepalive", "");
            member.put("services/" + name + "?lease=" + lease, "{\"jobsDone\":" + jobsDone++ + "}");
        } catch (FileNotFoundException revokedOrExpired) {
            lease = null;
        }
    }

    /** Returns the new lease. As in etcd, a lock's queue consists of keys named after leases. */
    private String queueForLock(DemoHttp member) throws IOException, InterruptedException {
        String id = DemoHttp.field(member.post("/api/v1/leases", "{\"ttl\":60}"), "id");
        member.put(
                "locks/scheduler/%x?lease=%s".formatted(Long.parseUnsignedLong(id, 16), id), name);
        return id;
    }
}
