package io.metastore.copy.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.feed.AccessVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UsersTest {
    @Test
    void versions_are_ordered_by_revision_and_then_by_whether_authentication_is_on() {
        List<AccessVersion> history =
                List.of(
                        Users.version(4, false),
                        Users.version(4, true),
                        Users.version(5, false),
                        Users.version(5, true));

        for (int one = 0; one < history.size(); one++) {
            for (int other = 0; other < history.size(); other++) {
                assertThat(Users.isOlder(history.get(one), history.get(other)))
                        .as("version %d is older than version %d", one, other)
                        .isEqualTo(one < other);
            }
        }
    }
}
