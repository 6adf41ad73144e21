package io.metastore.backup;

import io.metastore.api.TenantLimit;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.command.TenantAuthority;
import io.metastore.command.TenantHistory;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantBatch;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.hash.RunningHash;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantAuthorities;
import io.metastore.tenant.TenantStore;
import io.metastore.tls.PemFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds tenants to the state of a new cluster. Used by one thread. */
public final class TenantLoader {
    private final Engine engine;
    private final TenantStore store;

    public TenantLoader(Engine engine) {
        this.engine = engine;
        this.store = new TenantStore(engine);
    }

    /**
     * Adds a tenant, in place of one with that name that could not be loaded. A move that was under
     * way ends here, unless its target may have taken over.
     *
     * @param data loads its rows; null if it is to await them
     */
    public void add(TenantRecord given, @Nullable Consumer<Engine> data) {
        TenantRecord failed = store.register().named(given.getName());
        boolean numbered = given.getNumber() > 0;
        int number = numbered ? given.getNumber() : store.register().history().getLastNumber() + 1;
        var tenant = given.toBuilder().setNumber(number);
        if (given.getPlace() != TenantPlace.GONE && given.getPlace() != TenantPlace.LEAVING) {
            tenant.clearPlace().clearOtherCluster();
        }
        try (WriteBatch batch = engine.begin()) {
            if (failed != null) {
                // The member deletes its rows.
                store.remove(batch, failed.getNumber(), false);
            }
            store.put(batch, tenant.build());
            var rows = new TenantBatch(batch, number);
            RunningHash.begin(rows);
            if (data == null) {
                StandbyStore.await(rows);
            }
            rows.end();
            batch.commit();
        }
        if (data != null) {
            data.accept(new TenantEngine(engine, number, () -> {}));
        }
        if (data != null && given.getPlace() == TenantPlace.LEAVING) {
            try (WriteBatch batch = new TenantEngine(engine, number, () -> {}).begin()) {
                StandbyStore.yieldTo(batch, given.getOtherCluster());
                batch.commit();
            }
        }
    }

    /**
     * Completes the register with the host names that must not lead to "default", and the numbers
     * that have been used.
     */
    public void end(List<String> formerHosts, int lastNumber) {
        Register register = store.register();
        int used = Math.max(lastNumber, register.history().getLastNumber());
        if (used > 0 || !formerHosts.isEmpty()) {
            try (WriteBatch batch = engine.begin()) {
                TenantStore.restore(
                        batch,
                        TenantHistory.newBuilder()
                                .setLastNumber(Math.max(1, used))
                                .addAllFormerHosts(formerHosts)
                                .build());
                batch.commit();
            }
        }
    }

    static TenantSettings settings(TenantRecord record) {
        var settings =
                TenantSettings.newBuilder()
                        .setOpen(record.getOpen())
                        .setByHostOnly(record.getByHostOnly())
                        .setLimits(record.getLimits());
        settings.getHostsBuilder().addAllValues(record.getHostsList());
        for (TenantAuthority authority : record.getAuthoritiesList()) {
            settings.getAuthoritiesBuilder()
                    .addValues(PemFile.text(TenantAuthorities.certificate(authority)));
        }
        return settings.build();
    }

    /**
     * The record of a tenant with these settings, without a number. Missing limits get their
     * defaults.
     */
    public static TenantRecord record(TenantInfo tenant, long seed) {
        TenantSettings settings = tenant.getSettings();
        var record =
                TenantRecord.newBuilder()
                        .setName(tenant.getName())
                        .setIdSeed(seed)
                        .setGeneration(tenant.getGeneration())
                        .setPlace(tenant.getPlace())
                        .setOtherCluster(tenant.getOtherCluster())
                        .setOpen(settings.getOpen())
                        .addAllHosts(settings.getHosts().getValuesList())
                        .setLimits(
                                TenantLimit.defaults().toBuilder().mergeFrom(settings.getLimits()));
        if (settings.getByHostOnly()) {
            record.setByHostOnly(true);
        }
        for (String pem : settings.getAuthorities().getValuesList()) {
            PemFile file =
                    PemFile.parse(Path.of(tenant.getName()), pem.getBytes(StandardCharsets.UTF_8));
            record.addAuthorities(TenantAuthorities.of(file.certificates().get(0)));
        }
        return record.build();
    }
}
