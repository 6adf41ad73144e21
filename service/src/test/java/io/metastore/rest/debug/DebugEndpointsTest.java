package io.metastore.rest.debug;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.rest.RestFixture;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DebugEndpointsTest {
    private static final String ONE_SECOND = "/debug/jfr?seconds=1";

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_dump_has_whole_stacks_and_locks_without_their_content() throws Exception {
        var lock = new ArrayList<>(List.of("a-secret-value"));
        String dump;
        synchronized (lock) {
            dump = REST.get("/debug/threads").body();
        }

        assertThat(dump)
                .contains('"' + Thread.currentThread().getName() + "\" #")
                .contains("a_dump_has_whole_stacks", "- locked java.util.ArrayList@")
                .doesNotContain(lock.get(0));
    }

    @Test
    void a_recording_has_only_harmless_events(@TempDir Path directory) throws Exception {
        String secret = "secret-" + System.nanoTime();
        Path file = directory.resolve("m1.jfr");
        var request = REST.http().request(ONE_SECOND).build();

        var answer = REST.http().client().sendAsync(request, BodyHandlers.ofFile(file));
        Eventually.until(
                "the recording has ended",
                () -> {
                    // Errors are events of the JVM's own profile, with their messages.
                    assertThat(new AssertionError(secret)).hasMessage(secret);
                    return answer.isDone();
                });

        assertThat(answer.join().statusCode()).isEqualTo(200);
        List<RecordedEvent> events = RecordingFile.readAllEvents(file);
        assertThat(events.stream().map(event -> event.getEventType().getName()).distinct())
                .contains("jdk.CPUInformation")
                .isSubsetOf(FlightRecording.EVENTS);
        assertThat(Files.readString(file, ISO_8859_1))
                .doesNotContain(secret, System.getenv("PATH"), System.getProperty("user.dir"));
        assertThat(recordings()).isEmpty();
    }

    @Test
    void one_client_records_at_a_time_and_ends_its_recording_by_leaving() throws Exception {
        try (var first = new Socket(InetAddress.getLoopbackAddress(), REST.http().port())) {
            String request = "GET /debug/jfr?seconds=300 HTTP/1.1\r\nHost: localhost\r\n\r\n";
            first.getOutputStream().write(request.getBytes(ISO_8859_1));
            Eventually.until("the first records", () -> !recordings().isEmpty());

            HttpResponse<String> second = REST.get(ONE_SECOND);

            assertThat(second.statusCode()).isEqualTo(429);
            assertThat(second.body()).contains("one recording at a time");
        }
        Eventually.until("the recording is gone", () -> recordings().isEmpty());
        try (var other = new Recording()) {
            other.start();
            Eventually.until("the place is free", () -> status(ONE_SECOND) != 429);
        }
    }

    @Test
    void nothing_is_recorded_next_to_a_recording_of_somebody_else() throws Exception {
        try (var other = new Recording()) {
            other.start();

            HttpResponse<String> refused = REST.get(ONE_SECOND);

            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(refused.body()).contains("JFR.stop");
        }
    }

    @Test
    void a_recording_is_withheld_if_somebody_else_recorded_meanwhile() throws Exception {
        try (var own = new FlightRecording()) {
            own.start();
            try (var other = new Recording()) {
                other.start();
            }

            assertThatThrownBy(own::stop).hasMessageContaining("another recording");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "301", "-1", "soon"})
    void the_length_has_limits(String seconds) throws Exception {
        HttpResponse<String> refused = REST.get("/debug/jfr?seconds=" + seconds);

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("seconds");
    }

    @Test
    void without_the_flag_the_paths_name_it() throws Exception {
        for (var route : DebugEndpoints.table(false).routes()) {
            try (var http = RestFixture.serve(REST.node(), route)) {
                HttpResponse<String> refused = http.get(route.template());

                assertThat(refused.statusCode()).isEqualTo(404);
                assertThat(refused.body()).contains("--enable-pprof");
            }
        }
    }

    private static int status(String path) {
        var request = REST.http().request(path).build();
        return REST.http()
                .client()
                .sendAsync(request, BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private static List<Recording> recordings() {
        return FlightRecorder.getFlightRecorder().getRecordings();
    }
}
