package io.metastore.node;

import io.metastore.api.TenantNames;
import io.metastore.api.TenantPhase;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.command.TenantRecord;
import io.metastore.engine.TenantRows;
import io.metastore.node.maintenance.AutoCompactionSettings;
import io.metastore.node.state.Stores;
import io.metastore.tenant.PlaceRules;
import java.util.concurrent.TimeUnit;

/**
 * Who a tenant is: its record in the register, and what follows from that. The apply thread changes
 * it; any thread reads.
 */
final class TenantProfile {
    private final long clusterId;
    private final Stores stores;
    private volatile TenantRecord record;

    /**
     * @param record an empty one for "default"
     */
    TenantProfile(TenantRecord record, long clusterId, Stores stores) {
        this.record = record;
        this.clusterId = clusterId;
        this.stores = stores;
    }

    TenantRecord record() {
        return record;
    }

    void change(TenantRecord next) {
        record = next;
    }

    boolean isDefault() {
        return record.getNumber() == TenantRows.DEFAULT;
    }

    String name() {
        return isDefault() ? TenantNames.DEFAULT : record.getName();
    }

    TenantPhase phase() {
        return PlaceRules.phase(record, stores.standby().committed());
    }

    /** The ID in the headers of its responses. */
    long clusterId() {
        return clusterId ^ record.getIdSeed();
    }

    /** Until a move ends, its copy must be told from the source, which has the same cluster ID. */
    long siteId() {
        TenantPlace place = record.getPlace();
        return place == TenantPlace.COPYING || place == TenantPlace.ARRIVING
                ? clusterId ^ record.getNumber()
                : clusterId();
    }

    long generation() {
        return record.getGeneration();
    }

    /** How much history it keeps. For "default", the settings of the member say so. */
    AutoCompactionSettings retention(NodeSettings settings) {
        long millis = TimeUnit.SECONDS.toMillis(record.getLimits().getRetentionSeconds());
        return isDefault()
                ? settings.compaction().automatic()
                : new AutoCompactionSettings(AutoCompactionSettings.Mode.PERIODIC, millis);
    }
}
