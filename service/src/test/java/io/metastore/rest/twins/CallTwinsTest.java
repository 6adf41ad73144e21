package io.metastore.rest.twins;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.RestFixture;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Each call over HTTP and its twin of gRPC, one after the other, on two members that have seen the
 * same. Both give the same answer, and leave the same keys and leases.
 */
final class CallTwinsTest {
    /** Routes that do what no call of gRPC does, with what they do. */
    private static final Map<String, String> WITHOUT_TWIN =
            Map.ofEntries(
                    entry("GET /api/v1/history/{key}", "lists the versions of a key"),
                    entry("GET /api/v1/changes", "lists the changes between two revisions"),
                    entry("GET /api/v1/revision", "tells which revision was current at a time"),
                    entry("GET /api/v1/time", "joins two calls of Admin: times and revisions"),
                    entry("GET /api/v1/top", "measures the traffic, as Admin.Top does"),
                    entry("GET /api/v1/top/space", "adds up sizes, as Admin.TopSpace does"),
                    entry("GET /api/v1/find", "searches for text"),
                    entry("GET /api/v1/restore", "shows what restoring would change"),
                    entry("POST /api/v1/restore", "puts keys back to an earlier revision"),
                    entry("GET /api/v1/actions", "lists what commands have done"),
                    entry("POST /api/v1/undo", "plans an undo, which a command does itself"),
                    entry("GET /api/v1/undo/{id}", "follows an undo"),
                    entry("DELETE /api/v1/undo/{id}", "forgets an undo"),
                    entry("POST /api/v1/undo/{id}/run", "writes an undo"),
                    entry("GET /api/v1/undo/{id}/items", "lists the plan of an undo"),
                    entry("GET /api/v1/recent/events", "tells what has happened to the cluster"),
                    entry("GET /api/v1/recent/backups", "has the reports of backup agents"),
                    entry("GET /api/v1/recent/figures", "has the figures of the last hour"),
                    entry("GET /api/v1/locks", "lists locks and those who wait for them"),
                    entry("GET /api/v1/settings", "shows the settings in effect"),
                    entry("POST /api/v1/settings/reload", "changes no data; see ReloadIT for both"),
                    entry("GET /api/v1/session", "shows the rights of the client"),
                    entry("DELETE /api/v1/session", "takes the cookie from a browser"),
                    entry("GET /problems", "explains errors"),
                    entry("GET /problems/{code}", "explains an error"),
                    entry("GET /q/openapi", "describes the interface"));

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    @Tag("slow")
    void each_call_over_http_means_what_its_twin_means() throws Exception {
        Set<String> called;
        try (Twins twins = new Twins(REST)) {
            new KeyTwins(twins).compare();
            new ListTwins(twins).compare();
            new WatchTwins(twins).compare();
            new LeaseTwins(twins).compare();
            new ClusterTwins(twins).compare();
            new TenantTwins(twins).compare();
            new IndexTwins(twins).compare();
            new AccessTwins(twins).compare();
            called = twins.called();
        }
        assertThat(called).doesNotContainAnyElementsOf(WITHOUT_TWIN.keySet());
        called.addAll(WITHOUT_TWIN.keySet());
        assertThat(called).as("routes with a twin or a reason").isEqualTo(routes());
    }

    private static Set<String> routes() {
        return REST.routes().stream()
                .map(Twins::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
