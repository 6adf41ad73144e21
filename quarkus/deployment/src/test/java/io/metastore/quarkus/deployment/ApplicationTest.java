package io.metastore.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.client.MetaStore;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.Range;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.health.SmallRyeHealthReporter;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application without any settings for the store gets a member, and works with it. */
@Timeout(ApplicationTest.SECONDS_MAX)
@Tag("real-time")
final class ApplicationTest {
    static final int SECONDS_MAX = 300;

    private static final Path JAR =
            Path.of(System.getProperty("metastore.jar")).toAbsolutePath().normalize();

    /** Starts twice as fast with the class archive, if there is one. */
    private static final String PROGRAM =
            String.join(
                    ",",
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Xmx256m",
                    "-jar",
                    JAR.toString());

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION =
            new QuarkusUnitTest()
                    .withApplicationRoot(jar -> jar.addClasses(Reports.class, Cleaner.class))
                    .overrideConfigKey("quarkus.metastore.devservices.command", PROGRAM)
                    .overrideConfigKey("quarkus.devservices.timeout", SECONDS_MAX + "S")
                    .overrideConfigKey("quarkus.http.test-port", "0");

    @Inject MetaStore store;
    @Inject Reports reports;
    @Inject SmallRyeHealthReporter health;

    @Test
    void beans_write_through_a_lock() throws Exception {
        reports.write("first");
        reports.write("second");

        assertThat(value("reports/last")).contains("second");
    }

    @Test
    void the_leader_works() throws Exception {
        while (value("state/last-cleaned").isEmpty()) {
            Thread.sleep(10);
        }
    }

    @Test
    void health_includes_the_store() {
        assertThat(health.getReadiness().getPayload().toString())
                .contains("\"MetaStore connection\",\"status\":\"UP\"");
    }

    private Optional<String> value(String key) throws Exception {
        return store.connection()
                .range(Range.key(key))
                .toCompletableFuture()
                .get()
                .first()
                .map(KeyValue::value)
                .map(Object::toString);
    }
}
