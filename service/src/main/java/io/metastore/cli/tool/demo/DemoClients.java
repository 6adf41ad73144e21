package io.metastore.cli.tool.demo;

import io.metastore.jdk.Threads;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The load of a demo: workers in each tenant, readers of feature flags, pods that change, and a job
 * that writes far too often. Each client has a thread, which runs until the demo ends.
 */
final class DemoClients {
    private static final int PODS = 12;
    private static final List<String> APPS = List.of("web", "api", "worker");
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","labels":{"app":"%s"}},\
            "spec":{"nodeName":"node-%d"},"status":{"phase":"%s"}}""";

    private interface Step {
        void run(DemoHttp member) throws IOException, InterruptedException;
    }

    private DemoClients() {}

    /**
     * @param shown the member whose console the user opens
     */
    static void start(List<DemoHttp> members, DemoHttp shown) {
        for (String tenant : DemoData.TENANTS) {
            for (String name : List.of("worker-1", "worker-2")) {
                repeat(members, tenant, Duration.ofSeconds(3), new DemoWorker(name)::heartbeat);
            }
        }
        repeat(
                members,
                "default",
                Duration.ofMillis(200),
                member -> member.get("/kv/features/dark-mode"));
        repeat(members, "shop", Duration.ofMillis(300), member -> member.get("/kv/prices/coffee"));
        repeat(members, "shop", Duration.ofSeconds(1), DemoClients::updatePod);
        repeat(members, "billing", Duration.ofSeconds(1), DemoClients::updatePod);
        // Each member applies the rate limit by itself. At one member, the job's rate equals it.
        repeat(List.of(shown), "ci", Duration.ofMillis(10), DemoClients::reportJob);
    }

    private static void repeat(List<DemoHttp> members, String tenant, Duration pause, Step step) {
        List<DemoHttp> inTenant = members.stream().map(member -> member.in(tenant)).toList();
        Threads.start("demo-client", () -> runRoundRobin(inTenant, pause, step));
    }

    private static void runRoundRobin(List<DemoHttp> members, Duration pause, Step step) {
        for (int next = 0; ; next = (next + 1) % members.size()) {
            try {
                step.run(members.get(next));
            } catch (IOException expected) {
                // The user is invited to stop members and to change tenants.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private static void reportJob(DemoHttp member) throws IOException, InterruptedException {
        member.put("jobs/nightly/status", "waiting for a runner at " + Instant.now());
    }

    private static void updatePod(DemoHttp member) throws IOException, InterruptedException {
        var random = ThreadLocalRandom.current();
        int number = random.nextInt(PODS);
        String app = APPS.get(number % APPS.size());
        String name = app + "-" + number;
        String phase = random.nextInt(8) == 0 ? "Pending" : "Running";
        member.put(
                "/registry/pods/default/" + name,
                POD.formatted(name, app, random.nextInt(3), phase));
    }
}
