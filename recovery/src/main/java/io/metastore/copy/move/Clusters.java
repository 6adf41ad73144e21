package io.metastore.copy.move;

import io.metastore.copy.ClusterClient;
import io.metastore.pool.Survey;
import java.io.IOException;
import java.util.List;

/** The clusters of a pool, and the host names that lead to them. */
public interface Clusters {
    /** Asks all of them for their tenants. */
    Survey survey();

    /** The administrator's connection to one of them. The caller closes it. */
    ClusterClient site(String cluster);

    /**
     * Makes host names lead to a cluster, or throws an {@code ExplainedFailure}.
     *
     * @return false if the balancer is not running, and learns it when it starts
     */
    boolean point(String tenant, List<String> hosts, String cluster);

    /** Sends a request to where a host name leads now. */
    void knock(String host) throws IOException;
}
