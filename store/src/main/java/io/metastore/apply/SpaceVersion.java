package io.metastore.apply;

import io.metastore.command.TenantRecord;
import io.metastore.engine.TenantRows;
import io.metastore.engine.View;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.tenant.Register;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * A number that changes whenever an entry of the log frees room: by a compaction, a higher quota or
 * the removal of a tenant.
 *
 * <p>Time passes between finding a store full and applying its alarm NOSPACE. The command therefore
 * carries the number from the beginning, and has no effect if it differs in the end. Members
 * compare it, so its calculation may only change with a level.
 */
public final class SpaceVersion {
    private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private SpaceVersion() {}

    /**
     * The number for a tenant's quota; never 0. That of "default" is the quota of the cluster, and
     * so covers all tenants.
     *
     * @param cluster the whole state
     */
    public static long of(View cluster, StateStores tenant) {
        long version = tenant.isDefault() ? MetaRows.compact(cluster) : 0;
        for (TenantRecord record : covered(tenant)) {
            version = version * FACTOR + record.getNumber();
            version = version * FACTOR + record.getLimits().getQuotaBytes();
            version =
                    version * FACTOR
                            + MetaRows.compact(TenantRows.view(cluster, record.getNumber()));
        }
        return 2 * version + 1;
    }

    private static Collection<TenantRecord> covered(StateStores tenant) {
        Register register = tenant.tenants().register();
        return tenant.isDefault()
                ? register.all()
                : Stream.ofNullable(register.numbered(tenant.tenant())).toList();
    }
}
