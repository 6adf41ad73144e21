package io.metastore.node.membership;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.log.LogLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Follows the file with the leader priority of this member, and logs each change. In Kubernetes,
 * the zone of a member may become known only after its start. Runs on the background thread.
 */
final class PriorityFile {
    static final long TICK_MILLIS = 1000;

    private static final int BYTES_MAX = 64;

    private final Path file;
    private final int fallback;
    private final IntConsumer priority;
    private final Consumer<LogLine> log;
    private String logged = "";

    /**
     * @param fallback the priority while the file has none
     */
    PriorityFile(Path file, int fallback, IntConsumer priority, Consumer<LogLine> log) {
        this.file = file;
        this.fallback = fallback;
        this.priority = priority;
        this.log = log;
    }

    void tick() {
        // Opening a pipe would block the thread.
        if (!Files.isRegularFile(file)) {
            reject("is missing or no regular file");
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            read(new String(in.readNBytes(BYTES_MAX), US_ASCII).strip());
        } catch (IOException e) {
            reject("cannot be read");
        }
    }

    private void read(String text) {
        if (text.isEmpty()) {
            use(fallback, LogLine.info(because("is empty")));
        } else if (text.matches("[0-9]{1,9}") && Integer.parseInt(text) <= Placement.PRIORITY_MAX) {
            int number = Integer.parseInt(text);
            use(number, LogLine.info("the leader priority is %d, from %s".formatted(number, file)));
        } else {
            reject("must contain a whole number from 0 to " + Placement.PRIORITY_MAX);
        }
    }

    private void reject(String problem) {
        use(fallback, LogLine.warn(because(problem)));
    }

    private String because(String reason) {
        return "the leader priority is %d, because %s %s".formatted(fallback, file, reason);
    }

    private void use(int number, LogLine line) {
        priority.accept(number);
        if (!line.message().equals(logged)) {
            logged = line.message();
            log.accept(line.fact("leader-priority", number));
        }
    }
}
