package io.metastore.rest.routing;

import java.util.Set;
import java.util.function.IntSupplier;

/**
 * The settings of the REST interface.
 *
 * @param corsOrigins pages that may use the interface; {@code *} allows none
 * @param hosts host names that requests without TLS may carry, besides localhost and addresses
 * @param certificateUsers whether the common name of a client's certificate is the user
 * @param requestBytesMax the largest request that the node takes
 * @param eventStreamsMax clients that may receive events at the same time
 * @param storeAtRoot whether the paths of {@code /store} exist at the root, too
 */
public record RestSettings(
        Set<String> corsOrigins,
        Set<String> hosts,
        boolean certificateUsers,
        int requestBytesMax,
        IntSupplier eventStreamsMax,
        boolean storeAtRoot) {
    public RestSettings {
        corsOrigins = Set.copyOf(corsOrigins);
        hosts = Set.copyOf(hosts);
    }
}
