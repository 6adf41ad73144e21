package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.raft.Peer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member in its own process, killed while it acknowledges entries. */
@Tag("real-time")
class KillTest {
    private static final int ACKNOWLEDGED = 150;
    private static final String MARK = "acknowledged ";
    private static final String END = ".";

    @TempDir Path directory;

    @Test
    void killed_process_loses_nothing_it_has_acknowledged() throws Exception {
        Peer self = TestGroup.peers(1).get(0);
        List<String> acknowledged = killAfter(self);

        try (TestMember member = member(self, directory).start()) {
            Eventually.until("leader", member::leads);
            assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(ACKNOWLEDGED);
            assertThat(member.machine().entries()).startsWith(acknowledged.toArray(String[]::new));
        }
    }

    private List<String> killAfter(Peer self) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                KillTest.class.getName(),
                                directory.toString(),
                                Integer.toString(self.port()))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try (var lines =
                new BufferedReader(
                        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            var acknowledged = new ArrayList<String>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // A line that was cut off by the kill has no end mark.
                if (line.startsWith(MARK) && line.endsWith(END)) {
                    acknowledged.add(line.substring(MARK.length(), line.length() - END.length()));
                }
                if (acknowledged.size() == ACKNOWLEDGED) {
                    // Killed through the handle, because the process would close the stream that is
                    // read here.
                    process.toHandle().destroyForcibly();
                }
            }
            return acknowledged;
        } finally {
            process.destroyForcibly();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static TestMember member(Peer self, Path directory) {
        return new TestMember(TestMember.config(self, List.of(self), directory));
    }

    /** The process: commits entries until it is killed, with a snapshot now and then. */
    public static void main(String[] arguments) {
        Peer self = new Peer(1, "127.0.0.1", Integer.parseInt(arguments[1]), false);
        TestMember member = member(self, Path.of(arguments[0])).start();
        Eventually.until("leader", member::leads);
        for (int i = 0; i < 100_000; i++) {
            String entry = i + "-" + "y".repeat(i % 300);
            member.commit(entry);
            System.out.println(MARK + entry + END);
            if (i % 40 == 39) {
                member.consensus().snapshot();
            }
        }
    }
}
