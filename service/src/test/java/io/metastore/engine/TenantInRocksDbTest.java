package io.metastore.engine;

import io.metastore.Seeds;
import io.metastore.engine.rocksdb.RocksDbEngine;
import java.nio.file.Path;
import java.util.stream.LongStream;

/** A tenant's part of the RocksDB engine keeps what every engine promises. */
class TenantInRocksDbTest extends EngineContract {
    @Override
    protected Engine open(Path directory) {
        return TenantAsEngine.in(RocksDbEngine.open(directory, 64 << 20, Rows::metadata));
    }

    static LongStream seeds() {
        return Seeds.of(3);
    }
}
