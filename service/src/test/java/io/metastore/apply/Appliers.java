package io.metastore.apply;

import io.metastore.api.etcdserverpb.ResponseHeader;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/** Appliers for tests. */
public final class Appliers {
    private Appliers() {}

    /** One that knows no other tenant than that of these stores. */
    public static Applier ofOneTenant(
            StateStores stores,
            LongFunction<ResponseHeader> headers,
            BooleanSupplier prevKvWatched) {
        var own = new CommandApplier(stores, headers, prevKvWatched);
        return new Applier(stores, tenant -> tenant == stores.tenant() ? own : null);
    }
}
