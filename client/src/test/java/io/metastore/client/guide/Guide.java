package io.metastore.client.guide;

import io.etcd.jetcd.Client;
import io.metastore.client.Codec;
import io.metastore.client.Election;
import io.metastore.client.Held;
import io.metastore.client.KeyCache;
import io.metastore.client.LeaderLoop;
import io.metastore.client.Leadership;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Registration;
import io.metastore.client.Session;
import io.metastore.client.SessionOptions;
import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.client.jetcd.JetcdConnection;
import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Txn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Each body of a method is an example. */
final class Guide {
    private Guide() {}

    static void plain() {
        try (MetaStore store = MetaStore.connect("http://127.0.0.1:2379")) {
            store.put("app/limit", "150");
            Optional<KeyValue> limit = store.get("app/limit");
            List<KeyValue> all = store.list("app/");
            System.out.println(limit.orElseThrow().value() + " is one of " + all.size());
            store.delete("app/limit");
        }
    }

    static void count(MetaStore store) {
        boolean counted = store.compareAndSet("app/visits", 0, "1");
        while (!counted) {
            KeyValue seen = store.get("app/visits").orElseThrow();
            long next = Long.parseLong(seen.value().toString()) + 1;
            counted = store.compareAndSet("app/visits", seen.modRevision(), Long.toString(next));
        }
    }

    static MetaStore certificates() {
        return MetaStore.connect(
                ConnectionOptions.of("https://a.example:2379", "https://b.example:2379")
                        .withTrusted(Path.of("ca.crt"), Path.of("app.crt"), Path.of("app.key")));
    }

    static void fencingToken(Archive archive, String report) throws InterruptedException {
        try (MetaStore store = MetaStore.connect("http://127.0.0.1:2379");
                Session session = Session.open(store);
                Held lock = new Mutex(session, "nightly-report").lock()) {
            archive.save(report, lock.fencingToken());
        }
    }

    static void commit(Session session) throws InterruptedException {
        try (Held lock = new Mutex(session, "nightly-report").lock()) {
            lock.commit(Txn.of(Put.of("reports/last", "2026-12-22")));
        }
    }

    static void tryLock(Session session, Runnable work) {
        Optional<Held> lock = new Mutex(session, "nightly-report").tryLock();
        if (lock.isPresent()) {
            try (Held held = lock.get()) {
                work.run();
            }
        }
    }

    static void lost(Held lock, Iterable<Runnable> steps) {
        for (Runnable step : steps) {
            if (!lock.isHeld()) {
                throw new IllegalStateException("another process may have the lock");
            }
            step.run();
        }
    }

    static void election(Session session, Runnable work) throws InterruptedException {
        try (Leadership leadership =
                new Election(session, "scheduler").campaign(Bytes.of("http://10.0.0.1:8080"))) {
            work.run();
        }
    }

    static void observe(Session session, Consumer<String> client) {
        new Election(session, "scheduler")
                .observe(leader -> client.accept(leader.proposal().toString()));
    }

    static LeaderLoop leaderLoop(MetaStore store, LeaderLoop.Work scheduler) {
        return LeaderLoop.run(store, "scheduler", leadership -> scheduler.lead(leadership));
    }

    static Registration registration(MetaStore store) {
        return Registration.start(
                store, "/services/orders/1", () -> "http://10.0.0.1:8080", Duration.ofSeconds(10));
    }

    static KeyCache<String> cache(MetaStore store) throws Exception {
        KeyCache<String> services = KeyCache.start(store, "/services/orders/", Codec.text());
        services.awaitReady(Duration.ofSeconds(10));
        services.stream().forEach(entry -> System.out.println(entry.value()));
        services.listen((before, after) -> System.out.println(before + " is now " + after));
        return services;
    }

    static MetaStore options() {
        return MetaStore.connect(
                ConnectionOptions.of("https://a.example:2379", "https://b.example:2379")
                        .withTrusted(Path.of("ca.crt"))
                        .withUser("orders", "secret"));
    }

    static Session sessionOptions(MetaStore store) {
        return Session.open(store, SessionOptions.defaults().withTtl(Duration.ofSeconds(10)));
    }

    static MetaStore jetcd(Client jetcd) {
        return MetaStore.of(new JetcdConnection(jetcd));
    }
}
