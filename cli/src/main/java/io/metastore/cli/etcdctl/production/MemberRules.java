package io.metastore.cli.etcdctl.production;

import static io.metastore.cli.etcdctl.production.Safeguard.CERTIFICATES;
import static io.metastore.cli.etcdctl.production.Safeguard.COMPACTION;
import static io.metastore.cli.etcdctl.production.Safeguard.MEMBERS;
import static io.metastore.cli.etcdctl.production.Safeguard.QUOTA;
import static io.metastore.cli.etcdctl.production.Safeguard.SETTINGS;
import static io.metastore.cli.etcdctl.production.Safeguard.TLS;

import io.metastore.text.ByteSize;
import io.metastore.tls.Expiry;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The safeguards that each member must have by itself. */
record MemberRules(MemberFacts facts, Findings findings) {
    /** More than the 14 days of the alert, so that a cluster that passes has none soon after. */
    static final int CERTIFICATE_DAYS_MIN = 21;

    /** As in the alert. */
    private static final double QUOTA_SHARE_MAX = 0.8;

    private static final Pattern LOOPBACK =
            Pattern.compile("http://(localhost|127[.0-9]+|\\[::1]):\\d+");

    void check() {
        health();
        encryption();
        trust();
        compaction();
        quota();
        certificates();
        settings();
    }

    static String expires(long daysLeft) {
        return daysLeft < 0
                ? "has expired"
                : "expires within %d day%s".formatted(daysLeft + 1, daysLeft == 0 ? "" : "s");
    }

    private void health() {
        if (facts.metric(MemberFacts.HAS_LEADER) == 0) {
            add(
                    MEMBERS,
                    "There is no leader.",
                    "Start a majority, and let the members reach each other's peer URLs.");
        }
        if (hasAlarm("CORRUPT")) {
            add(
                    MEMBERS,
                    "The alarm CORRUPT stops writes.",
                    "Replace the member that \"metastore alarm list\" names.");
        }
        if (hasAlarm("NOSPACE")) {
            add(
                    QUOTA,
                    "The alarm NOSPACE stops writes.",
                    "Make room, and run \"metastore alarm disarm\".");
        }
        if (facts.byLabel("metastore_tenant_alarms", "tenant").values().stream()
                .anyMatch(raised -> raised > 0)) {
            add(
                    QUOTA,
                    "An alarm stops the writes of a tenant.",
                    "Find it with \"metastore tenant list\", and raise its quota.");
        }
    }

    private boolean hasAlarm(String type) {
        return facts.byLabel("etcd_debugging_server_alarms", "alarm_type").getOrDefault(type, 0L)
                > 0;
    }

    private void encryption() {
        String remedy = "Move them to https URLs, as docs/running/security.md shows.";
        if (isPlain(
                facts.member().getClientURLsList(),
                "listen-client-urls",
                "listen-client-http-urls")) {
            add(TLS, "Clients can connect without TLS.", remedy);
        }
        if (isPlain(facts.member().getPeerURLsList(), "listen-peer-urls")) {
            add(TLS, "Members can connect without TLS.", remedy);
        }
    }

    /** A further listener that only its own machine can reach needs no TLS. */
    private boolean isPlain(List<String> advertised, String... listenSettings) {
        Stream<String> listening =
                Stream.of(listenSettings)
                        .flatMap(name -> Stream.of(facts.setting(name).split(",", -1)))
                        .filter(url -> !LOOPBACK.matcher(url).matches());
        return Stream.concat(advertised.stream(), listening)
                .anyMatch(url -> url.startsWith("http:"));
    }

    private void trust() {
        if (facts.isOn("auto-tls") && facts.setting("cert-file").isEmpty()) {
            add(
                    TLS,
                    "Clients cannot verify the certificate of auto-tls.",
                    "Create one with \"metastore cert member\", and set cert-file and key-file.");
        }
        boolean peersUseTls =
                facts.member().getPeerURLsList().stream().anyMatch(url -> url.startsWith("https:"));
        if (peersUseTls && facts.setting("peer-trusted-ca-file").isEmpty()) {
            add(
                    TLS,
                    "Other members need no certificate of the cluster's CA.",
                    "Set peer-trusted-ca-file.");
        }
    }

    private void compaction() {
        String retention = facts.setting("auto-compaction-retention");
        // Zero has many spellings, such as 0s and 0h0m.
        if (!retention.matches(".*[1-9].*")) {
            add(
                    COMPACTION,
                    "The history grows until writes stop.",
                    "Set auto-compaction-retention, for example to 24h. If Kubernetes compacts, use --skip compaction.");
        } else if (facts.setting("auto-compaction-mode").equals("revision")
                && !retention.matches("\\+?\\d+")) {
            add(
                    COMPACTION,
                    "The retention %s is no number of revisions.".formatted(retention),
                    "Set auto-compaction-mode to periodic.");
        }
    }

    private void quota() {
        long quota = facts.metric(MemberFacts.QUOTA);
        if (quota <= 0) {
            add(
                    QUOTA,
                    "The data can grow until the disk is full.",
                    "Set quota-backend-bytes to a size.");
            return;
        }
        String shown = ByteSize.text(quota);
        boolean inMemory = !facts.setting("storage").equals("rocksdb") && !facts.isOn("rocksdb");
        String wanted = facts.setting("quota-backend-bytes");
        if (inMemory && !wanted.isEmpty() && Long.parseLong(wanted) > quota) {
            add(
                    QUOTA,
                    "The heap limits the quota to %s.".formatted(shown),
                    "Set storage to rocksdb, add memory, or lower quota-backend-bytes.");
        }
        long size = facts.metric(MemberFacts.SIZE);
        if (size > QUOTA_SHARE_MAX * quota) {
            add(
                    QUOTA,
                    "The data fills more than four fifths of %s.".formatted(shown),
                    "Raise quota-backend-bytes, or keep less history.");
        }
        // docs/running/disk.md explains how often the disk must hold the data.
        int copies = inMemory ? 4 : 2;
        long room =
                Math.max(
                        0,
                        facts.metric(MemberFacts.DISK_FREE)
                                - facts.metric(MemberFacts.DISK_RESERVE)
                                + size);
        if (room / copies < quota) {
            add(
                    QUOTA,
                    "The disk has room for a quota of %s, not %s."
                            .formatted(ByteSize.text(room / copies), shown),
                    "Enlarge it, or lower quota-backend-bytes.");
        }
    }

    private void certificates() {
        for (var use : facts.byLabel(Expiry.METRIC, "use").entrySet()) {
            if (use.getValue() < CERTIFICATE_DAYS_MIN) {
                boolean authority = use.getKey().endsWith("-ca");
                add(
                        CERTIFICATES,
                        "%s for %s %s."
                                .formatted(
                                        authority ? "A CA" : "The certificate",
                                        use.getKey().replace("-ca", ""),
                                        expires(use.getValue())),
                        authority
                                ? "Replace or remove it."
                                : "Renew it with \"metastore cert member --replace\".");
            }
        }
        if (facts.byLabel("metastore_certificate_problem", "use").containsValue(1L)) {
            add(
                    CERTIFICATES,
                    "A file for TLS cannot be used.",
                    "Replace the one that the member's log names.");
        }
    }

    private void settings() {
        if (facts.metric(MemberFacts.RELOADED) == 0) {
            add(
                    SETTINGS,
                    "The last reload has rejected the configuration file.",
                    "Correct what \"metastore settings reload --cluster\" reports.");
        }
        if (facts.isOn("force-new-cluster")) {
            add(SETTINGS, "force-new-cluster is still set.", "Remove it, and restart the member.");
        }
    }

    private void add(Safeguard safeguard, String problem, String remedy) {
        findings.add(safeguard, facts, problem, remedy);
    }
}
