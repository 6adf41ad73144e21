package io.metastore.tests.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnCluster(members = 1, storages = Storage.MEMORY, products = Product.METASTORE)
@Tag("real-time")
final class NativeLibraryIT {
    @Test
    void the_memory_engine_does_without_that_of_rocksdb(Launcher launcher) throws IOException {
        Member member = launcher.start().member(0);
        String data = member.dataDir().toString();
        ProcessHandle process =
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().commandLine().orElse("").contains(data))
                        .findFirst()
                        .orElseThrow();

        assertThat(Files.readString(Path.of("/proc/" + process.pid() + "/maps")))
                .contains("libjvm")
                .doesNotContain("librocksdb");
    }
}
