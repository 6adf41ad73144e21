package io.metastore.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FormatVersionsTest {
    private final FormatVersions versions = new FormatVersions(3);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void all_earlier_versions_are_read(int version) {
        assertThatCode(() -> versions.require(version, CorruptSnapshotException::new))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 4})
    void others_are_rejected_with_a_remedy(int version) {
        assertThatThrownBy(() -> versions.require(version, CorruptSnapshotException::new))
                .hasMessageContainingAll("format version " + version, "newer version");
    }
}
