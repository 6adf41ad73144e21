package io.metastore.undo.versions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeletionsTest {
    @ParameterizedTest
    @CsvSource({"9000, 1060, true", "11, 8200, false", "210, 0, true", "211, 0, false"})
    void times_decide_what_belongs_together_and_revisions_only_without_them(
            long revision, long second, boolean together) {
        var later =
                new Deletions.Deletion(
                        ByteString.EMPTY,
                        revision,
                        second,
                        revision - 1,
                        "",
                        List.of(),
                        Long.MAX_VALUE);

        assertThat(later.soonAfter(10, 1000)).isEqualTo(together);
    }
}
