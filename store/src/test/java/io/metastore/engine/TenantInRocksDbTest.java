package io.metastore.engine;

import io.metastore.SeedSource;
import io.metastore.engine.rocksdb.RocksDbEngine;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** A tenant's part of the RocksDB engine keeps what every engine promises. */
@SeedSource.Count(3)
@Tag("slow")
class TenantInRocksDbTest extends EngineContract {
    @Override
    protected Engine open(Path directory) {
        return TenantAsEngine.in(RocksDbEngine.open(directory, 64 << 20, Rows::metadata));
    }
}
