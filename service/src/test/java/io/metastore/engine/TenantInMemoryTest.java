package io.metastore.engine;

import io.metastore.Seeds;
import io.metastore.engine.memory.MemoryEngine;
import java.nio.file.Path;
import java.util.stream.LongStream;

/** A tenant's part of the memory engine keeps what every engine promises. */
class TenantInMemoryTest extends EngineContract {
    @Override
    protected Engine open(Path directory) {
        return TenantAsEngine.in(new MemoryEngine());
    }

    static LongStream seeds() {
        return Seeds.of(20);
    }
}
