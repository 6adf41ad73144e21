package io.metastore.node.tenancy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.api.TenantLimit;
import io.metastore.api.TenantNames;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.command.TenantAuthority;
import io.metastore.command.TenantChange;
import io.metastore.command.TenantOutcome.Rejection;
import io.metastore.command.TenantRecord;
import io.metastore.tenant.TenantRules.Rejected;
import io.metastore.text.ControlCharacters;
import io.metastore.tls.PemFile;
import io.metastore.tls.UnusableCertificateException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks the settings that a request gives a tenant. Each rejection names the field. */
final class TenantInput {
    static final int HOSTS_MAX = 16;
    static final int AUTHORITIES_MAX = 8;
    private static final int CERTIFICATE_BYTES_MAX = 16 << 10;
    private static final int SHOWN_CHARS_MAX = 100;

    private final TenantTrust trust;

    TenantInput(TenantTrust trust) {
        this.trust = trust;
    }

    static Rejected invalid(String field, String problem) {
        return new Rejected(Rejection.INVALID, field + ": " + problem);
    }

    private static String quoted(String text) {
        return '"'
                + ControlCharacters.escaped(
                        text.length() > SHOWN_CHARS_MAX
                                ? text.substring(0, SHOWN_CHARS_MAX) + "…"
                                : text)
                + '"';
    }

    static String newName(String name) {
        String problem = TenantNames.problemOfName(name);
        if (!problem.isEmpty()) {
            throw invalid(
                    "name",
                    name.equals(TenantNames.DEFAULT) ? problem : quoted(name) + " " + problem);
        }
        return name;
    }

    /** It may also be that of the copy of a restore. */
    static String name(String name) {
        var unused =
                newName(
                        name.endsWith(TenantNames.RESTORE)
                                ? name.substring(0, name.length() - TenantNames.RESTORE.length())
                                : name);
        return name;
    }

    TenantChange.Builder change(String name, TenantSettings settings) {
        TenantChange.Builder change =
                TenantChange.newBuilder()
                        .setSetsHosts(settings.hasHosts())
                        .setSetsAuthorities(settings.hasAuthorities());
        TenantRecord.Builder values =
                change.getValuesBuilder()
                        .setName(name)
                        .addAllHosts(hosts(settings))
                        .addAllAuthorities(authorities(settings));
        if (settings.hasOpen()) {
            values.setOpen(settings.getOpen());
        }
        for (TenantLimit limit : TenantLimit.values()) {
            if (limit.isIn(settings.getLimits())) {
                long value = limit.of(settings.getLimits());
                if (!limit.problem(value).isEmpty()) {
                    throw invalid("limits." + limit.jsonName(), limit.problem(value));
                }
                limit.set(values.getLimitsBuilder(), value);
            }
        }
        return change;
    }

    /** Adds the copy of a tenant that moves here. */
    TenantChange.Builder copy(PlaceTenantRequest request) {
        TenantChange.Builder change = change(newName(request.getName()), request.getSettings());
        for (String host : change.getValues().getHostsList()) {
            if (trust.lacksName(host)) {
                throw invalid(
                        "hosts",
                        "the certificate of this member is not for %s, so the clients would reject it"
                                .formatted(host));
            }
        }
        TenantLimits given = change.getValues().getLimits();
        change.getValuesBuilder().setLimits(TenantLimit.defaults().toBuilder().mergeFrom(given));
        return change.setAction(TenantChange.Action.ADD);
    }

    static String otherCluster(String name) {
        if (!name.isEmpty() && !TenantNames.isClusterName(name)) {
            throw invalid("otherCluster", quoted(name) + " " + TenantNames.CLUSTER_NAME_RULE);
        }
        return name;
    }

    private List<String> hosts(TenantSettings settings) {
        List<String> hosts =
                settings.getHosts().getValuesList().stream()
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .distinct()
                        .toList();
        if (hosts.size() > HOSTS_MAX) {
            throw invalid("hosts", "a tenant has at most " + HOSTS_MAX);
        }
        for (String host : hosts) {
            String problem = TenantNames.problemOfHost(host);
            if (!problem.isEmpty() || trust.isAdvertised(host)) {
                throw invalid(
                        "hosts",
                        quoted(host)
                                + " "
                                + (problem.isEmpty()
                                        ? "is a name of the members, whose clients would reach this tenant"
                                        : problem));
            }
        }
        return hosts;
    }

    private List<TenantAuthority> authorities(TenantSettings settings) {
        List<X509Certificate> certificates;
        try {
            certificates =
                    settings.getAuthorities().getValuesList().stream()
                            .flatMap(
                                    pem ->
                                            PemFile.parse(Path.of("a text"), pem.getBytes(UTF_8))
                                                    .certificates()
                                                    .stream())
                            .distinct()
                            .toList();
        } catch (UnusableCertificateException e) {
            throw invalid("authorities", String.valueOf(e.getMessage()));
        }
        if (certificates.size() > AUTHORITIES_MAX) {
            throw invalid("authorities", "a tenant has at most " + AUTHORITIES_MAX);
        }
        List<TenantAuthority> authorities = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            TenantAuthority authority = TenantTrust.authority(certificate);
            String obstacle =
                    authority.getCertificate().size() > CERTIFICATE_BYTES_MAX
                            ? "is larger than 16 KiB"
                            : trust.obstacle(certificate);
            if (!obstacle.isEmpty()) {
                throw invalid(
                        "authorities",
                        quoted(certificate.getSubjectX500Principal().getName()) + " " + obstacle);
            }
            authorities.add(authority);
        }
        return authorities;
    }
}
