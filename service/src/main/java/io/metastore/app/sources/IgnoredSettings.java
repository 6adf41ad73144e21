package io.metastore.app.sources;

import io.metastore.app.config.NodeConfig;
import io.metastore.datadir.StartDirectory;
import io.metastore.settings.SettingException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The flags, properties and variables that have no effect, because there is a configuration file.
 */
final class IgnoredSettings {
    private final Path file;
    private final List<GivenSetting> ignored;

    /**
     * @param others what the other sources give; the values need not be valid
     */
    IgnoredSettings(Path file, SettingSource content, List<GivenSetting> others) {
        this.file = file;
        this.ignored =
                others.stream()
                        .filter(given -> !given.setting().name().equals("config-file"))
                        .filter(given -> !given.value().isEmpty() && !isIn(content, given))
                        .sorted(Comparator.comparing(GivenSetting::origin))
                        .toList();
    }

    private static boolean isIn(SettingSource content, GivenSetting given) {
        GivenSetting inFile = content.settings().get(given.setting().name());
        return inFile != null && inFile.value().equals(given.value());
    }

    /** Names them without their values, which may be secret. */
    Optional<String> warning() {
        if (ignored.isEmpty()) {
            return Optional.empty();
        }
        String origins =
                ignored.stream().map(GivenSetting::origin).collect(Collectors.joining(", "));
        return Optional.of(
                "ignoring %s: %s replaces all flags and variables, so set them there"
                        .formatted(origins, file));
    }

    /**
     * Keeps a member from beginning empty while its user means it to serve other data.
     *
     * @throws SettingException if the member has no data, and an ignored setting leads to some
     */
    void refuseEmptyStart(NodeConfig.Member member) {
        if (StartDirectory.mayHoldData(member.dataDirectory())
                || StartDirectory.mayHoldData(member.walDirectory())) {
            return;
        }
        for (GivenSetting given : ignored) {
            Optional<Path> meant = directoryOf(given).filter(StartDirectory::mayHoldData);
            if (meant.isPresent()) {
                String key = given.setting().name().equals("wal-dir") ? "wal-dir" : "data-dir";
                throw new SettingException(
                        "%s has data, but the %s is ignored because of %s, so this member would begin empty in %s. Set \"%s: %s\" in that file, or start without the %2$s to begin empty"
                                .formatted(
                                        meant.get(),
                                        given.origin(),
                                        file,
                                        member.dataDirectory(),
                                        key,
                                        meant.get().toAbsolutePath()));
            }
        }
    }

    private static Optional<Path> directoryOf(GivenSetting given) {
        return switch (given.setting().name()) {
            case "data-dir", "wal-dir" -> Optional.of(Path.of(given.value()));
            case "name" -> Optional.of(Path.of(given.value() + ".etcd"));
            case "id" -> Optional.of(Path.of("node" + given.value() + ".etcd"));
            default -> Optional.empty();
        };
    }
}
