package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberExitTest {
    @ParameterizedTest
    @CsvSource({"78, true", "3, false", "1, false"})
    void only_its_own_code_is_explained_with_another_history(int code, boolean explained) {
        var ended =
                new ContainerStateBuilder()
                        .withNewTerminated()
                        .withExitCode(code)
                        .endTerminated()
                        .build();
        var pod =
                new PodBuilder()
                        .withNewMetadata()
                        .withName("one-0")
                        .endMetadata()
                        .withNewStatus()
                        .addNewContainerStatus()
                        .withState(ended)
                        .withLastState(ended)
                        .endContainerStatus()
                        .endStatus()
                        .build();

        String text = MemberTroubles.exit(pod).orElseThrow();

        assertThat(text).contains("code " + code);
        assertThat(text.contains("another history")).isEqualTo(explained);
    }
}
