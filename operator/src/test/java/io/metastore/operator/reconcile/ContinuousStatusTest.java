package io.metastore.operator.reconcile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.ContinuousStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the status says about a continuous backup whose agent is simulated. */
final class ContinuousStatusTest extends ReconcilerFixture {
    private static final ContinuousStatus STORED =
            new ContinuousStatus("pvc://backups/demo-continuous", "2026-01-01T00:00:07Z");

    private HttpServer agent;
    private volatile String restorable = "1.76722560795E9";
    private volatile boolean ready = true;

    @BeforeEach
    void startAgent() throws IOException {
        agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.createContext("/metrics", exchange -> respond(exchange, 200));
        agent.createContext("/readyz", exchange -> respond(exchange, ready ? 200 : 503));
        agent.start();
        specify("{replicas: 1, backup: {claimName: backups, continuous: {}}}");
        create(
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: demo-backup-agent-abc
                  annotations: {metastore.io/location: 'pvc://backups/demo-continuous'}
                spec: {containers: [{name: backup-agent, ports: [{containerPort: %d}]}]}
                status:
                  phase: Running
                  podIP: 127.0.0.1
                  containerStatuses:
                    - lastState: {terminated: {message: "Picked up -Dsecret\\nthe key is wrong"}}
                """
                        .formatted(agent.getAddress().getPort()));
    }

    private void respond(HttpExchange exchange, int code) throws IOException {
        try (exchange) {
            String text = "metastore_backup_restorable_timestamp_seconds " + restorable + "\n";
            exchange.sendResponseHeaders(code, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopAgent() {
        agent.stop(0);
    }

    private Condition condition() {
        return Conditions.find(cluster.getStatus().conditions(), "BackupCurrent").orElseThrow();
    }

    private List<String> warnings() {
        return client.v1().events().inNamespace("team").list().getItems().stream()
                .filter(event -> event.getReason().equals("BackupBehind"))
                .map(Event::getMessage)
                .toList();
    }

    @Test
    void the_status_has_the_last_whole_second_and_changes_only_with_it() {
        settle();
        ClusterStatus before = cluster.getStatus();

        reconcile();

        assertThat(cluster.getStatus()).isSameAs(before);
        assertThat(before.backup()).isEqualTo(STORED);
        assertThat(condition().getStatus()).isEqualTo("True");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void a_backup_that_falls_behind_is_reported_once() {
        reconcile();
        ready = false;

        reconcile();
        reconcile();

        assertThat(condition().getStatus()).isEqualTo("False");
        assertThat(warnings()).singleElement().asString().contains("demo-backup-agent");
    }

    @Test
    void an_agent_that_is_gone_has_a_minute_and_its_backup_remains() {
        reconcile();
        restorable = "";
        reconcile();
        assertThat(condition().getStatus()).isEqualTo("Unknown");
        assertThat(warnings()).isEmpty();

        clock.now = clock.now.plusSeconds(60);
        reconcile();
        reconcile();

        assertThat(condition().getStatus()).isEqualTo("False");
        assertThat(warnings()).containsExactly("no agent responds: the key is wrong");
        assertThat(cluster.getStatus().backup()).isEqualTo(STORED);
    }

    @Test
    void nothing_can_be_restored_before_the_first_base() {
        restorable = "0.0";

        reconcile();

        assertThat(cluster.getStatus().backup().restorableUntil()).isNull();
        assertThat(condition().getReason()).isEqualTo("NoBase");
    }

    @Test
    void another_location_does_not_inherit_the_time() {
        reconcile();
        specify("{replicas: 1, backup: {claimName: other, continuous: {}}}");

        reconcile();

        assertThat(cluster.getStatus().backup())
                .isEqualTo(new ContinuousStatus("pvc://other/demo-continuous", null));
    }
}
