package io.metastore.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

final class ClusterSpecTest {
    @Test
    void the_specification_of_a_tenant_has_its_fields_and_no_others() {
        ClusterSpec written =
                Serialization.unmarshal(
                        """
                        image: store:1
                        quota: 1Gi
                        tls: {}
                        pod: {javaOptions: -Xss1m, env: [{name: A, value: b}]}
                        backup: {claimName: backups, continuous: {}}
                        """,
                        ClusterSpec.class);

        assertThat(ClusterSpec.ofTenant("store:1", "1Gi", written.pod(), written.backup()))
                .isEqualTo(written);
    }
}
