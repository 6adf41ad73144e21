package io.metastore.app;

import io.metastore.app.config.InitialMember;
import io.metastore.app.config.NodeConfig;
import io.metastore.datadir.ChangeToMemory;
import io.metastore.datadir.ClusterFile;
import io.metastore.datadir.Conversion;
import io.metastore.datadir.DirectorySuccession;
import io.metastore.datadir.EngineChange;
import io.metastore.datadir.PrivateDirectories;
import io.metastore.datadir.StartDirectory;
import io.metastore.datadir.StoredMember;
import io.metastore.disk.library.UnpackedLibrary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Keeps a member from starting on a directory that is not its own, before anything is written. */
public final class DirectoryGuard {
    private static final Logger LOG = Logger.getLogger(DirectoryGuard.class);

    private DirectoryGuard() {}

    /**
     * Looks at the data directory, completes a repair, and then creates the directory or closes it
     * to other users.
     *
     * @throws io.metastore.datadir.DataDirectoryException when it belongs to something else
     */
    public static void prepare(NodeConfig config) {
        NodeConfig.Member member = config.member();
        Set<Path> logs =
                config.logging().files().stream()
                        .map(file -> file.toAbsolutePath().normalize())
                        .collect(Collectors.toSet());
        var directory = new StartDirectory(member.dataDirectory(), member.walDirectory());
        directory.check(new Conversion(restoreOptions(config)), logs).forEach(LOG::warn);
        directory.doubt().ifPresent(LOG::info);
        new DirectorySuccession(member.dataDirectory(), member.walDirectory())
                .finish()
                .ifPresent(line -> line.to(LOG));
        if (member.storage() == NodeConfig.Storage.ROCKSDB) {
            EngineChange.requireRoomInRocksDb(
                    new ClusterFile(member.walDirectory()), NodeSettingsMapping.quotaBytes(config));
        } else if (StoredMember.read(member.walDirectory(), member.stateDirectory())
                .usesRocksDb()) {
            UnpackedLibrary.loadForMember(member.dataDirectory(), true);
            new ChangeToMemory(member.walDirectory(), member.stateDirectory())
                    .requireRoom(NodeSettingsMapping.quotaBytes(config));
        }
        PrivateDirectories.prepare(
                        member.dataDirectory(), member.walDirectory(), member.stateDirectory())
                .forEach(LOG::warn);
    }

    /** What describes the same member to {@code snapshot restore}, as far as it is no default. */
    private static List<String> restoreOptions(NodeConfig config) {
        List<String> options = new ArrayList<>();
        List<InitialMember> members = config.cluster().members();
        String name = config.member().name();
        if (!name.equals("default")) {
            options.addAll(List.of("--name", name));
        }
        String cluster = InitialMember.join(members);
        if (!cluster.equals(name + "=http://localhost:2380")) {
            options.addAll(List.of("--initial-cluster", cluster));
        }
        if (!config.cluster().token().equals("etcd-cluster")) {
            options.addAll(List.of("--initial-cluster-token", config.cluster().token()));
        }
        if (config.member().storage() != NodeConfig.Storage.MEMORY) {
            String storage = config.member().storage().name().toLowerCase(Locale.ROOT);
            options.addAll(List.of("--storage", storage));
        }
        return options;
    }
}
