package io.metastore.app.config;

import io.metastore.app.config.NodeConfig.Storage;
import io.metastore.connection.ConnectionLimits;
import io.metastore.console.ConsoleSettings;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingValues;
import io.metastore.settings.SettingsTable;
import io.metastore.settings.UrlList;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the {@link NodeConfig} from the values of the settings.
 *
 * <p>A setting is read here only if a value that its row allows can still be wrong, so that the
 * member does not start.
 */
public final class NodeConfigMapping {
    private static final String ETCD_CLUSTER_DEFAULT = "default=http://localhost:2380";

    private NodeConfigMapping() {}

    /**
     * Fills in what follows from other settings and checks that all fit each other.
     *
     * @param given canonical values by the names of the settings; the others have their defaults
     * @throws SettingException naming the settings that do not
     */
    public static NodeConfig from(Map<String, String> given) {
        var values = new SettingValues(given);
        var urls = urls(values);
        var member = member(values);
        var node =
                new NodeConfig(
                        member,
                        urls,
                        cluster(values, urls),
                        connections(values),
                        compaction(values),
                        verification(values),
                        console(values),
                        new SecurityMapping(values, member.dataDirectory(), urls).security(),
                        AccessMapping.auth(values),
                        AccessMapping.audit(values),
                        LoggingMapping.from(values),
                        changed(given));
        NodeConfigRules.check(values, node);
        var unused = ProxyAddresses.of(values);
        return node;
    }

    /**
     * The settings of a running member after a reload.
     *
     * @param read its reloadable settings count; all others stay as they are
     */
    public static NodeConfig reloaded(NodeConfig running, NodeConfig read) {
        Map<String, String> changed = new HashMap<>(running.changed());
        for (Setting setting : SettingsTable.all()) {
            if (setting.isReloadable()) {
                changed.compute(setting.name(), (name, old) -> read.changed().get(name));
            }
        }
        var values = new SettingValues(changed);
        return new NodeConfig(
                running.member(),
                running.urls(),
                running.cluster(),
                connections(values),
                compaction(values),
                running.verification(),
                running.console(),
                running.security(),
                running.auth().withWaitingPasswordsMax(read.auth().waitingPasswordsMax()),
                running.audit(),
                running.logging().withLevel(read.logging().level()),
                changed);
    }

    private static Map<String, String> changed(Map<String, String> given) {
        return given.entrySet().stream()
                .filter(value -> !SettingsTable.named(value.getKey()).isDefault(value.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static NodeConfig.Member member(SettingValues values) {
        String name = values.text("name");
        Path data = Path.of(values.given("data-dir").orElse(name + ".etcd"));
        return new NodeConfig.Member(
                name,
                data,
                values.given("wal-dir").map(Path::of).orElse(data.resolve("member")),
                values.choice("storage", Storage.class));
    }

    private static NodeConfig.Urls urls(SettingValues values) {
        return new NodeConfig.Urls(
                urls(values, "listen-client-urls"),
                urls(values, "listen-client-http-urls"),
                urls(values, "advertise-client-urls"),
                urls(values, "listen-peer-urls"),
                urls(values, "initial-advertise-peer-urls"),
                urls(values, "listen-metrics-urls"));
    }

    private static List<URI> urls(SettingValues values, String name) {
        String text = values.text(name);
        return text.isEmpty() ? List.of() : ordered(UrlList.parse(text).stream());
    }

    /** The first is the platform's own port, which is to be one of TCP when there is any. */
    private static List<URI> ordered(Stream<URI> urls) {
        return urls.distinct().sorted(Comparator.comparing(UnixSocket::is)).toList();
    }

    /** Like etcd, takes its default text for "not given", so that the name alone is enough. */
    private static NodeConfig.Cluster cluster(SettingValues values, NodeConfig.Urls urls) {
        var self = new InitialMember(values.text("name"), urls.advertisePeer());
        Optional<String> listed =
                values.given("initial-cluster").filter(text -> !text.equals(ETCD_CLUSTER_DEFAULT));
        String srvName = values.text("discovery-srv-name");
        Optional<NodeConfig.Srv> srv =
                values.given("discovery-srv").map(domain -> new NodeConfig.Srv(domain, srvName));
        if (listed.isPresent() && srv.isPresent()) {
            throw new SettingException(
                    "discovery-srv: DNS names the members, so it cannot be combined with"
                            + " initial-cluster or cluster");
        }
        return new NodeConfig.Cluster(
                values.text("initial-cluster-token"),
                listed.map(InitialMember::parse).orElse(List.of(self)),
                srv,
                values.text("initial-cluster-state").equals("existing"),
                values.flag("force-new-cluster"));
    }

    private static ConnectionLimits connections(SettingValues values) {
        int calls = values.count("max-open-calls");
        int usual = ConnectionLimits.connectionsMax(Runtime.getRuntime().maxMemory());
        int connections = values.count("max-connections");
        int perAddress = values.count("max-connections-per-address");
        return new ConnectionLimits(
                connections > 0 ? connections : usual,
                perAddress > 0 ? perAddress : usual / 2,
                values.count("max-waiting-connections-per-address"),
                calls > 0 ? calls : ConnectionLimits.openCallsMax(Runtime.getRuntime().maxMemory()),
                values.millis("connection-start-timeout", 1),
                values.count("connection-overhead-bytes"));
    }

    private static CompactionSettings compaction(SettingValues values) {
        return new CompactionSettings(
                values.count("compaction-batch-limit"),
                values.millis("compaction-sleep-interval"),
                CompactionRetention.parse(
                        values.text("auto-compaction-mode"),
                        values.text("auto-compaction-retention")));
    }

    private static VerificationSettings verification(SettingValues values) {
        var gates = FeatureGates.parse(values.text("feature-gates"), "feature-gates");
        return new VerificationSettings(
                gates.isOn("InitialCorruptCheck", false),
                gates.isOn("CompactHashCheck", true),
                values.millis("corrupt-check-time", 0),
                values.millis("compact-hash-check-time", 1));
    }

    private static ConsoleSettings console(SettingValues values) {
        return new ConsoleSettings(
                values.choice("console", ConsoleSettings.Mode.class),
                values.text("console-label"),
                values.text("console-color"));
    }
}
