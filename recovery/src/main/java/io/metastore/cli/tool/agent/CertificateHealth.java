package io.metastore.cli.tool.agent;

import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.copy.Health;
import io.metastore.s3.StoreSockets;
import io.metastore.tls.Expiry;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds the dates of an agent's certificates and authorities to its metrics. Any thread.
 *
 * @param connections by their value of the label {@code use}
 */
record CertificateHealth(Health agent, Map<String, ConnectionOptions> connections)
        implements Health {
    @Override
    public String metrics() {
        Map<String, Instant> dates = new TreeMap<>();
        connections.forEach((use, connection) -> dates.putAll(connection.expiries(use)));
        StoreSockets.expiry().ifPresent(first -> dates.put("s3-ca", first.date()));
        var text = new StringBuilder(agent.metrics());
        if (!dates.isEmpty()) {
            text.append(
                    "# HELP %1$s %2$s\n# TYPE %1$s gauge\n".formatted(Expiry.METRIC, Expiry.HELP));
        }
        Instant now = Instant.now();
        dates.forEach(
                (use, end) ->
                        text.append(
                                "%s{use=\"%s\"} %s\n"
                                        .formatted(Expiry.METRIC, use, Expiry.daysLeft(now, end))));
        return text.toString();
    }

    @Override
    public boolean isReady() {
        return agent.isReady();
    }

    @Override
    public String readiness() {
        return agent.readiness();
    }
}
