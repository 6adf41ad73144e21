package io.metastore.tests.tools;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.http.Http;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares what {@code metastore status} and the console say first about a cluster. */
public final class FirstFinding {
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private FirstFinding() {}

    /**
     * Waits until both give a finding with the same title that is as expected, and returns the
     * command's. The console shows what {@code /api/v1/status} has.
     */
    public static JsonNode await(Path scratch, Member asked, Predicate<JsonNode> expected) {
        return Await.present(
                "status and the console give the expected finding",
                WAIT_MAX,
                () -> {
                    JsonNode console = ofConsole(asked);
                    if (!expected.test(console)) {
                        return Optional.empty();
                    }
                    JsonNode command = ofCommand(scratch, asked);
                    System.out.printf("console: %s%nstatus: %s%n", console, command);
                    return Optional.of(command)
                            .filter(one -> one.path("title").equals(console.path("title")));
                });
    }

    private static JsonNode ofConsole(Member asked) {
        return parse(new Http(asked).get("/api/v1/status").body()).at("/data/findings/0");
    }

    private static JsonNode ofCommand(Path scratch, Member asked) {
        String[] words = {
            "status", "-w", "json", "--command-timeout=5s", "--endpoints", asked.clientUrl()
        };
        return parse(Tool.run(scratch, words).out()).at("/findings/0");
    }

    private static JsonNode parse(String json) {
        try {
            return new ObjectMapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
