package io.metastore.undo.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The console's tests have the same cases. */
final class AuthorshipTest {
    @Test
    void a_manager_is_named_only_where_the_object_tells() throws IOException {
        JsonNode file;
        try (InputStream in = AuthorshipTest.class.getResourceAsStream("/manager-cases.json")) {
            file = new ObjectMapper().readTree(in);
        }
        long written = Instant.parse(file.path("written").asText()).getEpochSecond();

        assertThat(file.path("cases"))
                .isNotEmpty()
                .allSatisfy(
                        one ->
                                assertThat(
                                                Authorship.of(
                                                                one.path("before"),
                                                                one.path("after"),
                                                                written)
                                                        .map(Authorship::manager)
                                                        .orElse(""))
                                        .isEqualTo(one.path("manager").asText()));
    }
}
