package io.metastore.copy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExpansionTest {
    @ParameterizedTest
    @CsvSource({
        "1000, 50, true",
        "1000, 100, true",
        "1000, 101, false",
        "1000, 10, false",
        "50, 50, true",
        "50, -1, false"
    })
    void a_copy_is_held_up_if_it_does_not_fit_for_lack_of_deltas(
            long sourceQuota, long targetQuota, boolean heldUp) {
        var data = new Expansion(10, 90, sourceQuota, 7);

        assertThat(data.obstacle("b", targetQuota).isPresent()).isEqualTo(heldUp);
    }
}
