package io.metastore.cli.tool.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.metastore.api.TenantLimit;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.TenantsGrpc.TenantsBlockingStub;
import io.metastore.api.tenant.Texts;
import io.metastore.jdk.Digests;
import io.metastore.tls.PemFile;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What {@code tenant apply} does with one tenant.
 *
 * @param line 0 if the file lacks it
 */
record ApplyStep(
        String tenant,
        int line,
        Action action,
        List<Change> changes,
        @JsonIgnore Claims claims,
        @JsonIgnore Function<TenantsBlockingStub, TenantResponse> request) {
    private static final TenantSettings DEFAULTS =
            TenantSettings.newBuilder()
                    .setHosts(Texts.getDefaultInstance())
                    .setAuthorities(Texts.getDefaultInstance())
                    .setOpen(false)
                    .setByHostOnly(false)
                    .setLimits(TenantLimit.defaults())
                    .build();

    enum Action {
        remove,
        change,
        add,
        await
    }

    record Change(String field, String from, String to) {
        @Override
        public String toString() {
            return "%s: %s -> %s".formatted(field, from, to);
        }
    }

    static ApplyStep removing(TenantInfo tenant) {
        var request =
                RemoveTenantRequest.newBuilder()
                        .setName(tenant.getName())
                        .setClusterId(tenant.getClusterId());
        return new ApplyStep(
                tenant.getName(),
                0,
                Action.remove,
                List.of(new Change("data", TenantText.size(tenant), "none")),
                new Claims(tenant.getSettings(), DEFAULTS),
                stub -> stub.removeTenant(request.build()));
    }

    /** It has no changes if the tenant is as listed. */
    static ApplyStep changing(TenantInfo present, ListedTenant listed, boolean overcommit) {
        var request =
                SetTenantRequest.newBuilder()
                        .setName(listed.name())
                        .setSettings(listed.settings())
                        .setOvercommit(overcommit);
        return new ApplyStep(
                listed.name(),
                listed.line(),
                Action.change,
                changes(present.getSettings(), listed.settings()),
                Claims.ofChange(present.getSettings(), listed.settings()),
                stub -> stub.setTenant(request.build()));
    }

    /** A tenant that awaits its data has existed, so its authorities may have expired. */
    static ApplyStep adding(ListedTenant listed, boolean awaitsData, boolean overcommit) {
        var request =
                AddTenantRequest.newBuilder()
                        .setName(listed.name())
                        .setSettings(listed.settings().toBuilder().setCopied(awaitsData))
                        .setAwaitsData(awaitsData)
                        .setOvercommit(overcommit);
        return new ApplyStep(
                listed.name(),
                listed.line(),
                awaitsData ? Action.await : Action.add,
                changes(DEFAULTS, listed.settings()),
                new Claims(DEFAULTS, listed.settings()),
                stub -> stub.addTenant(request.build()));
    }

    /** Whether the tenant has host names after the step. */
    boolean endsWithHosts() {
        return claims.after().getHosts().getValuesCount() > 0;
    }

    private static List<Change> changes(TenantSettings present, TenantSettings wanted) {
        Map<String, String> before = shown(DEFAULTS.toBuilder().mergeFrom(present).build());
        List<Change> changes = new ArrayList<>();
        shown(wanted)
                .forEach(
                        (field, to) ->
                                changes.add(new Change(field, before.getOrDefault(field, ""), to)));
        return changes.stream().filter(change -> !change.from().equals(change.to())).toList();
    }

    /** The settings that are given. Those with the same meaning have the same text. */
    private static Map<String, String> shown(TenantSettings settings) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (settings.hasHosts()) {
            fields.put("hosts", settings.getHosts().getValuesList().toString());
        }
        if (settings.hasAuthorities()) {
            Set<String> names = new TreeSet<>();
            settings.getAuthorities()
                    .getValuesList()
                    .forEach(pem -> names.addAll(authorities(pem)));
            fields.put("authorities", names.toString());
        }
        if (settings.hasOpen()) {
            fields.put("open", String.valueOf(settings.getOpen()));
        }
        if (settings.hasByHostOnly()) {
            fields.put("byHostOnly", String.valueOf(settings.getByHostOnly()));
        }
        for (TenantLimit limit : TenantLimit.values()) {
            if (limit.isIn(settings.getLimits())) {
                fields.put(
                        limit.jsonName(), TenantText.limit(limit, limit.of(settings.getLimits())));
            }
        }
        return fields;
    }

    /** Each with a digest. */
    private static List<String> authorities(String pem) {
        return Claims.authoritiesIn(pem).stream().map(ApplyStep::nameOf).toList();
    }

    private static String nameOf(X509Certificate authority) {
        byte[] digest = Digests.sha256().digest(PemFile.text(authority).getBytes(UTF_8));
        return authority.getSubjectX500Principal().getName()
                + " "
                + HexFormat.of().formatHex(digest, 0, 6);
    }
}
