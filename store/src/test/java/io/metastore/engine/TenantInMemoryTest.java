package io.metastore.engine;

import io.metastore.SeedSource;
import io.metastore.engine.memory.MemoryEngine;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** A tenant's part of the memory engine keeps what every engine promises. */
@SeedSource.Count(20)
@Tag("slow")
class TenantInMemoryTest extends EngineContract {
    @Override
    protected Engine open(Path directory) {
        return TenantAsEngine.in(new MemoryEngine());
    }
}
