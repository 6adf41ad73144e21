package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.app.config.CurrentConfig;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.sharing.HeapUse;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeSettingsMappingTest {
    private static final String TOO_MUCH = Long.toString(Long.MAX_VALUE);
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private static long quotaBytes(String storage, String configured) {
        NodeConfig config =
                NodeConfigMapping.from(
                        Map.of("storage", storage, "quota-backend-bytes", configured));
        return NodeSettingsMapping.from(
                        new CurrentConfig(config), NodeSettingsMapping.identity(config), false)
                .space()
                .quotaBytes();
    }

    /** Otherwise the member would run out of memory before it reaches its quota. */
    @Test
    void a_state_on_the_heap_has_a_quota_that_fits_the_heap() {
        assertThat(quotaBytes("memory", TOO_MUCH))
                .isEqualTo(HeapUse.STATE.shareBytes(HEAP_BYTES, true))
                .isLessThan(HEAP_BYTES / 2);
        assertThat(quotaBytes("memory", "-1"))
                .isEqualTo(HeapUse.STATE.shareBytes(HEAP_BYTES, true));
        assertThat(quotaBytes("memory", "1000")).isEqualTo(1000);
    }

    @Test
    void a_state_on_disk_has_the_quota_that_was_configured() {
        assertThat(quotaBytes("rocksdb", TOO_MUCH)).isEqualTo(Long.MAX_VALUE);
    }
}
