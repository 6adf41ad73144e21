package io.metastore.cli.tool.demo;

import io.metastore.text.Times;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The tenants, users and keys that a demo starts with, and the mistakes for the user to repair. */
final class DemoData {
    static final List<String> TENANTS = List.of("default", "shop", "billing", "ci");

    /** Low enough that the job in the tenant ci reaches it on a slow machine, too. */
    private static final int CI_WRITES_PER_SECOND = 10;

    private static final int WRITES_PER_SECOND = 1000;

    private static final Map<String, String> CONFIG =
            Map.of("color", "blue", "mode", "live", "size", "40");
    private static final Map<String, String> FEATURES =
            Map.of("dark-mode", "on", "new-checkout", "off");
    private static final Map<String, String> PRICES =
            Map.of("coffee", "8.50", "mug", "12.00", "tea", "4.20");

    private static final String DEPLOYMENT =
            """
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","namespace":"shop",\
            "uid":"7b0c5a52-3f1e-4c57-9d0a-6e2f8c41d9b3",\
            "managedFields":[{"manager":"%s","operation":"Update","time":"%s"}]},\
            "spec":{"replicas":%s,"selector":{"matchLabels":{"app":"web"}},"template":{\
            "metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"web","image":"%s"}]}}}}""";

    private DemoData() {}

    static void create(DemoHttp member) throws IOException, InterruptedException {
        addTenant(member, "shop", WRITES_PER_SECOND);
        addTenant(member, "billing", WRITES_PER_SECOND);
        addTenant(member, "ci", CI_WRITES_PER_SECOND);
        for (String tenant : TENANTS) {
            addUser(member.in(tenant));
        }
        putAll(member, "config/", CONFIG);
        putAll(member, "features/", FEATURES);
        putAll(member.in("shop"), "prices/", PRICES);
        putObjects(member);
    }

    /** Made-up objects at the keys that an API server would use. */
    private static void putObjects(DemoHttp member) throws IOException, InterruptedException {
        for (String name : List.of("kube-system", "shop")) {
            member.put(
                    "/registry/namespaces/" + name,
                    "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"%s\"}}"
                            .formatted(name));
        }
        String key = "/registry/deployments/shop/web";
        String now = Times.inUtc(Instant.now().getEpochSecond());
        member.put(key, DEPLOYMENT.formatted("helm", now, 3, "web:1.4"));
        member.put(key, DEPLOYMENT.formatted("kubectl-edit", now, 0, "web:latest"));
    }

    /** Deletes the folder config/, and returns the revision of that deletion. */
    static String deleteConfig(DemoHttp member) throws IOException, InterruptedException {
        String path = "/api/v1/keys?prefix=config/&expected=" + CONFIG.size();
        return DemoHttp.field(member.send("DELETE", path, ""), "revision");
    }

    static void zeroPrices(DemoHttp member) throws IOException, InterruptedException {
        for (String product : PRICES.keySet()) {
            member.in("shop").put("prices/" + product, "0.00");
        }
    }

    private static void addTenant(DemoHttp member, String name, int writesPerSecond)
            throws IOException, InterruptedException {
        member.post(
                "/api/v1/tenants",
                String.format(
                        Locale.ROOT,
                        """
                        {"name":"%s","overcommit":true,"limits":{"quotaBytes":67108864,\
                        "retentionSeconds":600,"writesPerSecond":%d}}""",
                        name,
                        writesPerSecond));
    }

    /** Authentication stays off, so the user needs no password. */
    private static void addUser(DemoHttp tenant) throws IOException, InterruptedException {
        tenant.post("/api/v1/roles", "{\"name\":\"deployer\"}");
        tenant.post(
                "/api/v1/roles/deployer/permissions",
                "{\"type\":\"readwrite\",\"prefix\":\"services/\"}");
        tenant.post("/api/v1/users", "{\"name\":\"alice\"}");
        tenant.post("/api/v1/users/alice/roles", "{\"role\":\"deployer\"}");
    }

    private static void putAll(DemoHttp tenant, String prefix, Map<String, String> values)
            throws IOException, InterruptedException {
        for (Map.Entry<String, String> entry : values.entrySet()) {
            tenant.put(prefix + entry.getKey(), entry.getValue());
        }
    }
}
