package io.metastore.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingValues;
import io.metastore.settings.SettingsTable;
import io.metastore.text.GoDuration;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsTableTest {
    /** Every flag of etcd 3.7.3, from its own help. */
    private static final String ETCD_FLAGS =
            """
            name data-dir wal-dir snapshot-count heartbeat-interval election-timeout
            initial-election-tick-advance listen-peer-urls listen-client-urls listen-client-http-urls
            max-snapshots max-wals memory-mlock quota-backend-bytes backend-bbolt-freelist-type
            backend-batch-interval backend-batch-limit max-txn-ops max-request-bytes
            max-concurrent-streams grpc-keepalive-min-time grpc-keepalive-interval
            grpc-keepalive-timeout socket-reuse-port socket-reuse-address enable-grpc-gateway
            raft-read-timeout raft-write-timeout feature-gates initial-advertise-peer-urls
            initial-cluster initial-cluster-state initial-cluster-token advertise-client-urls
            discovery discovery-token discovery-endpoints discovery-dial-timeout
            discovery-request-timeout discovery-keepalive-time discovery-keepalive-timeout
            discovery-insecure-transport discovery-insecure-skip-tls-verify discovery-cert
            discovery-key discovery-cacert discovery-user discovery-password discovery-fallback
            discovery-proxy discovery-srv discovery-srv-name strict-reconfig-check pre-vote
            auto-compaction-retention auto-compaction-mode v2-deprecation cert-file key-file
            client-cert-auth client-cert-file client-key-file client-crl-file
            client-cert-allowed-hostname trusted-ca-file auto-tls peer-cert-file peer-key-file
            peer-client-cert-auth peer-client-cert-file peer-client-key-file peer-trusted-ca-file
            peer-cert-allowed-cn peer-cert-allowed-hostname peer-auto-tls self-signed-cert-validity
            peer-crl-file cipher-suites cors host-whitelist tls-min-version tls-max-version
            auth-token bcrypt-cost auth-token-ttl enable-pprof metrics listen-metrics-urls logger
            log-outputs log-level log-format enable-log-rotation log-rotation-config-json
            warning-unary-request-duration enable-distributed-tracing distributed-tracing-address
            distributed-tracing-service-name distributed-tracing-instance-id
            distributed-tracing-sampling-rate corrupt-check-time compact-hash-check-time
            compaction-batch-limit peer-skip-client-san-verification watch-progress-notify-interval
            warning-apply-duration bootstrap-defrag-threshold-megabytes max-learners
            compaction-sleep-interval downgrade-check-time snapshot-catchup-entries force-new-cluster
            unsafe-no-fsync config-file
            """;

    /** Settings that the command line replaces by others. */
    private static final Set<String> EXPANDED_BEFORE =
            Set.of("config-file", "override-file", "id", "cluster", "port", "grpc-addr", "rocksdb");

    static Stream<String> etcdFlags() {
        return Arrays.stream(ETCD_FLAGS.trim().split("\\s+"));
    }

    @ParameterizedTest
    @MethodSource("etcdFlags")
    void every_flag_of_etcd_has_a_row_with_a_meaning(String flag) {
        Setting<?> setting = SettingsTable.find(flag).orElseThrow();

        assertThat(setting.own()).isFalse();
        assertThat(setting.meaning()).endsWith(".").hasSizeGreaterThan(15);
        setting.type().canonical(setting.defaultText());
    }

    @Test
    void there_is_no_row_that_etcd_and_the_short_forms_do_not_have() {
        // The operator passes this one as an ETCD_ variable, because older images ignore those.
        var expected = Stream.concat(etcdFlags(), Stream.of("force-new-cluster-bump"));

        assertThat(SettingsTable.all().stream().filter(row -> !row.own()).map(Setting::name))
                .containsExactlyInAnyOrderElementsOf(expected.toList());
    }

    /** A setting that the table calls effective and nobody reads would be a lie. */
    @Test
    void every_effective_setting_is_read() throws IOException {
        Set<String> read = new TreeSet<>();
        for (MatchResult call : reads()) {
            read.add(call.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        NodeConfigMapping.from(
                new HashMap<>(
                        Map.of(
                                "listen-peer-urls", "https://127.0.0.1:2380",
                                "peer-cert-file", "x.crt",
                                "peer-key-file", "x.key",
                                "enable-log-rotation", "true",
                                "log-outputs", "x.log",
                                "enable-distributed-tracing", "true",
                                "listen-client-urls", "https://127.0.0.1:2379",
                                "advertise-client-urls", "https://127.0.0.1:2379",
                                "cert-file", "x.crt",
                                "key-file", "x.key")) {
                    @Override
                    public String get(Object name) {
                        read.add((String) name);
                        return super.get(name);
                    }
                });

        assertThat(read)
                .containsAll(
                        SettingsTable.all().stream()
                                .filter(row -> row.status().works())
                                .map(Setting::name)
                                .filter(name -> !EXPANDED_BEFORE.contains(name))
                                .toList());
    }

    @Test
    void every_constant_is_in_the_table_under_its_own_name() throws Exception {
        List<Setting<?>> constants = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/metastore/settings"))) {
            for (Path file : files.toList()) {
                String type = file.getFileName().toString().replace(".java", "");
                for (Field field : Class.forName("io.metastore.settings." + type).getFields()) {
                    if (field.get(null) instanceof Setting<?> setting) {
                        assertThat(field.getName()).isEqualTo(setting.variable(""));
                        constants.add(setting);
                    }
                }
            }
        }

        assertThat(SettingsTable.all()).containsExactlyInAnyOrderElementsOf(constants);
    }

    /** The compiler does not check a default, because it is text as a user would write it. */
    @Test
    void every_setting_has_a_value_when_nothing_is_given() {
        var values = new SettingValues(Map.of());

        for (Setting<?> setting : SettingsTable.all()) {
            Object value = values.get(setting);
            assertThat(value).as(setting.name()).isNotNull().isNotEqualTo(Path.of(""));
        }
    }

    /** The calls such as {@code values().get(NAME)}, with the constant as their group. */
    private static List<MatchResult> reads() throws IOException {
        Pattern call =
                Pattern.compile("(?:values(?:\\(\\))?\\s*\\.get|settings\\.count)\\(([A-Z_]+)\\)");
        List<MatchResult> calls = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                call.matcher(Files.readString(file)).results().forEach(calls::add);
            }
        }
        return calls;
    }

    @ParameterizedTest
    @CsvSource({
        "1h30m,PT1H30M",
        "1.5s,PT1.5S",
        "100ms,PT0.1S",
        "0,PT0S",
        "2us,PT0.000002S",
        "2µs,PT0.000002S",
        "2μs,PT0.000002S"
    })
    void durations_are_read_as_go_writes_them(String go, String iso) {
        assertThat(GoDuration.parse(go)).hasToString(iso);
    }
}
