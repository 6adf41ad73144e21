package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.grpc.SoloServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies between two members, with interruptions. */
class MirrorTest {
    private SoloServer source;
    private SoloServer destination;

    @BeforeEach
    void start() throws Exception {
        source = new SoloServer();
        destination = new SoloServer();
        run(source, "put", "k/old", "1");
        for (int i = 0; i < 120; i++) {
            run(source, "put", "k/many/" + i, "v" + i);
        }
    }

    @AfterEach
    void stop() {
        source.close();
        destination.close();
    }

    private static String run(SoloServer server, String... command) {
        EtcdctlRun run = new EtcdctlRun(server.endpoint()).asMetastore();
        assertThat(run.run(command)).as(run.err()).isZero();
        return run.out();
    }

    /** A copy that runs until it is closed. */
    private final class Copy implements AutoCloseable {
        private final EtcdctlRun command = new EtcdctlRun(source.endpoint()).asMetastore();
        private final Thread thread;

        Copy(String... flags) {
            String[] arguments = new String[flags.length + 2];
            arguments[0] = "make-mirror";
            arguments[1] = destination.endpoint();
            System.arraycopy(flags, 0, arguments, 2, flags.length);
            thread = new Thread(() -> command.run(arguments), "copy");
            thread.start();
        }

        void awaitEqual() {
            String expected = run(source, "get", "--prefix", "k/");
            Eventually.until(
                    "both sides are equal",
                    () -> run(destination, "get", "--prefix", "k/").equals(expected));
        }

        void awaitSaved() {
            String[] get = {"get", "--prefix", "metastore/mirror/", "--print-value-only"};
            Eventually.until(
                    "the progress is saved", () -> run(destination, get).startsWith("revision=12"));
        }

        /** As Ctrl-C does, this can happen between any two steps. */
        @Override
        public void close() throws InterruptedException {
            thread.interrupt();
            thread.join();
        }
    }

    @Test
    @Tag("slow")
    void a_copy_continues_where_it_was_interrupted() throws Exception {
        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            copy.awaitSaved();
            run(source, "put", "k/new", "2");
            run(source, "del", "k/old");
            copy.awaitEqual();
        }
        run(source, "del", "k/new");
        run(source, "put", "k/later", "3");

        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            assertThat(copy.command.err()).startsWith("continuing after revision ");
        }
    }

    @Test
    @Tag("slow")
    void a_source_that_has_gone_back_ends_the_copy() throws Exception {
        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            copy.awaitSaved();
        }
        source.close();
        source = new SoloServer();
        var command = new EtcdctlRun(source.endpoint()).asMetastore();

        assertThat(command.run("make-mirror", destination.endpoint())).isOne();

        assertThat(command.err()).contains("the source is at revision 1,");
        assertThat(run(destination, "get", "k/old")).isNotEmpty();
    }

    @Test
    @Tag("slow")
    void a_lock_does_not_become_permanent() throws Exception {
        String lease = "--lease=" + run(source, "lease", "grant", "600").split(" ", -1)[1];
        run(source, "put", "lock/early", "held", lease);
        run(source, "put", "lock/changed", "free");

        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            run(source, "put", "lock/late", "held", lease);
            run(source, "put", "lock/changed", "held", lease);
            run(source, "put", "k/last", "1");
            copy.awaitEqual();
            assertThat(run(destination, "get", "--prefix", "lock/")).isEmpty();
            assertThat(copy.command.err()).containsOnlyOnce("leaving out keys with a lease");
        }
    }

    @Test
    @Tag("slow")
    void after_a_compaction_all_keys_are_compared() throws Exception {
        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            copy.awaitSaved();
        }
        run(source, "del", "k/old");
        run(source, "put", "k/many/7", "changed");
        run(source, "put", "k/last", "x");
        run(source, "compaction", "125");

        try (Copy copy = new Copy()) {
            copy.awaitEqual();
            assertThat(copy.command.err()).contains("the source has removed changes");
        }
        assertThat(run(destination, "get", "k/old")).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_copy_deletes_no_keys_that_were_there_before() throws Exception {
        run(destination, "put", "copy/mine", "1");
        String[] flags = {"--prefix", "k/", "--dest-prefix", "copy/"};
        try (Copy copy = new Copy(flags)) {
            Eventually.until(
                    "the keys are copied",
                    () -> run(destination, "get", "copy/many/99").endsWith("v99\n"));
        }
        run(source, "put", "k/last", "x");
        run(source, "put", "k/last", "y");
        run(source, "compaction", "124");
        try (Copy copy = new Copy(flags)) {
            Eventually.until(
                    "the last change is copied",
                    () -> run(destination, "get", "copy/last").endsWith("y\n"));
        }
        assertThat(run(destination, "get", "copy/mine")).isEqualTo("copy/mine\n1\n");
    }
}
