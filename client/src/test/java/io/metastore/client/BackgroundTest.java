package io.metastore.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.client.fake.FakeStore;
import io.metastore.client.kv.Delete;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What runs on threads of the client. */
final class BackgroundTest {
    private static final int SECONDS_MAX = 120;

    private final FakeStore server = new FakeStore();
    private final MetaStore store = MetaStore.of(server);

    @AfterEach
    void close() {
        store.close();
    }

    private static <T> T next(LinkedBlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(SECONDS_MAX, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    @Test
    void the_work_is_interrupted_when_the_leadership_is_lost_and_starts_again() throws Exception {
        LinkedBlockingQueue<Long> terms = new LinkedBlockingQueue<>();
        CompletableFuture<Void> interrupted = new CompletableFuture<>();
        LeaderLoop loop =
                LeaderLoop.run(
                        store,
                        "job",
                        leadership -> {
                            terms.add(leadership.fencingToken());
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException e) {
                                interrupted.complete(null);
                                throw e;
                            }
                        });
        long first = next(terms);
        server.write(Delete.prefix("job/"));
        interrupted.get(SECONDS_MAX, TimeUnit.SECONDS);
        assertThat(next(terms)).isGreaterThan(first);

        loop.close();
        assertThat(server.contents()).isEmpty();
    }

    @Test
    void a_registration_comes_back_and_goes_with_its_owner() throws Exception {
        LinkedBlockingQueue<String> puts = new LinkedBlockingQueue<>();
        KeyCache<String> cache = KeyCache.start(store, "/services/", Codec.text());
        cache.listen((before, after) -> puts.add(after == null ? "gone" : after.value()));
        Registration registration =
                Registration.start(store, "/services/a", () -> "address", Duration.ofSeconds(30));
        assertThat(next(puts)).isEqualTo("address");

        server.write(Delete.key("/services/a"));
        String after = next(puts);
        assertThat("gone".equals(after) ? next(puts) : after).isEqualTo("address");
        registration.close();
        assertThat(server.contents()).isEmpty();
    }

    @Test
    void closing_frees_the_locks_and_ends_the_threads() throws Exception {
        new Mutex(Session.open(store), "a").lock();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("metastore-"))
                .isNotEmpty()
                .allMatch(Thread::isDaemon);
        store.close();

        assertThat(server.contents()).isEmpty();
        assertThat(server.isClosed()).isTrue();
    }

    @Test
    void a_request_that_is_interrupted_at_the_end_is_no_failure() throws Exception {
        CountDownLatch leads = new CountDownLatch(1);
        List<LogRecord> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.metastore.client");
        Handler handler = new Warnings(warnings);
        logger.addHandler(handler);
        try {
            LeaderLoop loop = LeaderLoop.run(store, "job", leadership -> request(leads));
            leads.await();
            loop.close();
        } finally {
            logger.removeHandler(handler);
        }
        assertThat(warnings).isEmpty();
    }

    private static void request(CountDownLatch begun) {
        begun.countDown();
        Blocking.response(new CompletableFuture<>());
    }

    private static final class Warnings extends Handler {
        private final List<LogRecord> records;

        Warnings(List<LogRecord> records) {
            this.records = records;
        }

        @Override
        public void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
                records.add(entry);
            }
        }

        @Override
        public void flush() {
            // The list is complete.
        }

        @Override
        public void close() {
            // There is nothing to close.
        }
    }

    /** The store is often gone before the application, for example when both are stopped. */
    @Test
    @Tag("real-time")
    void an_application_ends_soon_without_its_store() throws Exception {
        CountDownLatch leads = new CountDownLatch(1);
        LeaderLoop loop =
                LeaderLoop.run(
                        store,
                        "job",
                        leadership -> {
                            leads.countDown();
                            new CountDownLatch(1).await();
                        });
        leads.await();
        server.setReachable(false);

        long begin = System.nanoTime();
        loop.close();

        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(30));
        server.setReachable(true);
    }

    @Test
    void an_interrupted_thread_no_longer_waits() throws Exception {
        new Mutex(Session.open(store), "a").lock();
        CompletableFuture<Exception> failure = new CompletableFuture<>();
        Session session = Session.open(store);
        Thread waiting =
                new Thread(
                        () -> {
                            try (Held held = new Mutex(session, "a").lock()) {
                                failure.completeExceptionally(
                                        new AssertionError(held.fencingToken()));
                            } catch (InterruptedException e) {
                                failure.complete(e);
                            }
                        });
        waiting.start();
        while (server.contents().size() < 2) {
            Thread.onSpinWait();
        }
        waiting.interrupt();
        assertThat(failure.get(SECONDS_MAX, TimeUnit.SECONDS))
                .isInstanceOf(InterruptedException.class);
        while (server.contents().size() > 1) {
            Thread.onSpinWait();
        }
    }

    @Test
    void waiting_has_a_limit() throws Exception {
        new Mutex(Session.open(store), "a").lock();

        assertThat(new Mutex(Session.open(store), "a").tryLock(Duration.ofMillis(1))).isEmpty();
        assertThat(new Mutex(Session.open(store), "b").tryLock(Duration.ofSeconds(SECONDS_MAX)))
                .isPresent();
    }
}
