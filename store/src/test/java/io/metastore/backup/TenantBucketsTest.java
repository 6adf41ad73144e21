package io.metastore.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.TenantStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a snapshot and its restore make of a tenant in each place and mode. */
class TenantBucketsTest {
    private static final byte[] ROW = "authUsers/own".getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "HERE,PRIMARY,HERE",
        "HERE,STANDBY,HERE",
        "HERE,LOADING,awaiting",
        "LEAVING,PRIMARY,HERE",
        "LEAVING,STANDBY,LEAVING",
        "GONE,STANDBY,GONE",
        "COPYING,LOADING,absent",
        "COPYING,STANDBY,absent",
        "ARRIVING,STANDBY,absent",
        "ARRIVING,PRIMARY,HERE"
    })
    void only_whole_data_that_counts_is_restored(TenantPlace place, Mode mode, String expected)
            throws IOException {
        try (Engine engine = new MemoryEngine();
                BackupReader reader = BackupReader.open(save(place, mode))) {
            reader.load(engine, RestoreOptions.DEFAULT);

            assertThat(outcome(engine)).isEqualTo(expected);
            assertThat(TenantStore.read(engine).isTenantHost("acme.test")).isTrue();
        }
    }

    private static String outcome(Engine engine) {
        TenantRecord tenant = TenantStore.read(engine).named("acme");
        if (tenant == null) {
            return "absent";
        }
        var own = new TenantEngine(engine, tenant.getNumber(), () -> {});
        boolean awaits = StandbyStore.awaitsData(StandbyStore.read(own));
        assertThat(own.get(Keyspace.AUTH, ROW) == null).isEqualTo(awaits);
        return awaits ? "awaiting" : tenant.getPlace().name();
    }

    private Path save(TenantPlace place, Mode mode) throws IOException {
        Path file = directory.resolve("all.db");
        try (Engine engine = new MemoryEngine()) {
            try (WriteBatch batch = engine.begin()) {
                new TenantStore(engine)
                        .put(
                                batch,
                                TenantRecord.newBuilder()
                                        .setNumber(1)
                                        .setName("acme")
                                        .addHosts("acme.test")
                                        .setPlace(place)
                                        .build());
                batch.commit();
            }
            var own = new TenantEngine(engine, 1, () -> {});
            var standby = new StandbyStore(own);
            try (WriteBatch batch = own.begin()) {
                standby.put(
                        batch, StandbyState.newBuilder().setMode(mode).setPrimary("other").build());
                batch.put(Keyspace.AUTH, ROW, new byte[1]);
                batch.commit();
            }
            try (Snapshot state = engine.snapshot();
                    OutputStream out = Files.newOutputStream(file)) {
                out.write(BackupWriter.of(state).writeDatabase(Channels.newChannel(out)));
            }
        }
        return file;
    }
}
