package io.metastore.rest.routing;

import java.util.Map;
import java.util.Set;

/**
 * The settings of the REST interface.
 *
 * @param corsOrigins pages that may use the interface; {@code *} allows none
 * @param hosts host names that requests without TLS may carry, besides localhost and addresses
 * @param certificateUsers whether the common name of a client's certificate is the user
 * @param requestBytesMax the largest request that the node takes
 * @param eventStreamsMax clients that may receive events at the same time
 * @param storeAtRoot whether the paths of {@code /store} exist at the root, too
 * @param changed the settings of the member that are not the defaults, by name
 */
public record RestSettings(
        Set<String> corsOrigins,
        Set<String> hosts,
        boolean certificateUsers,
        int requestBytesMax,
        int eventStreamsMax,
        boolean storeAtRoot,
        Map<String, String> changed) {
    public RestSettings {
        corsOrigins = Set.copyOf(corsOrigins);
        hosts = Set.copyOf(hosts);
        changed = Map.copyOf(changed);
    }
}
