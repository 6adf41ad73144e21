package io.metastore.operator.backup;

import io.metastore.operator.backup.ScheduledBackup.State;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans the scheduled backups of a cluster.
 *
 * <p>The backups rotate through a fixed set of files, one more than the number of backups to keep.
 * A new backup uses a file that no complete or running backup occupies, so files never have to be
 * deleted.
 *
 * <p>Each lineage of the data has its own set of files. A cluster that was lost and created again
 * is empty, and has the old name; its first backup must not replace what may be the only copy. The
 * backups of other lineages are neither counted nor forgotten.
 *
 * <p>Operators before 0.8.0 left the lineage out of the names. Such a file stays in the rotation if
 * its backup is of the present lineage. Only that backup proves it, so it is not forgotten before
 * another one takes its file.
 *
 * @param cluster name of the cluster
 * @param lineage ID of the lineage that its data has now
 * @param keep number of complete backups to keep, and of failed ones
 */
public record BackupPlan(String cluster, long lineage, CronSchedule schedule, int keep) {
    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmm").withZone(ZoneOffset.UTC);

    /** The steps that are due now, in order. */
    public List<BackupStep> steps(List<ScheduledBackup> all, Instant now) {
        List<ScheduledBackup> present = all.stream().filter(this::isOfLineage).toList();
        List<ScheduledBackup> surplus =
                Stream.of(State.COMPLETED, State.FAILED)
                        .flatMap(state -> newestFirst(present, state).skip(keep))
                        .toList();
        Optional<BackupStep.Make> make =
                due(present, now)
                        .map(
                                time ->
                                        new BackupStep.Make(
                                                name(time, all, now),
                                                time,
                                                freeFile(present, surplus)));
        Optional<String> reused = make.map(BackupStep.Make::file);
        return Stream.<BackupStep>concat(
                        surplus.stream()
                                .filter(
                                        backup ->
                                                !hasOldName(backup)
                                                        || reused.equals(
                                                                Optional.of(backup.file())))
                                .map(backup -> new BackupStep.Forget(backup.name())),
                        make.stream())
                .toList();
    }

    private boolean isOfLineage(ScheduledBackup backup) {
        return backup.file().startsWith(filePrefix()) || (hasOldName(backup) && backup.recent());
    }

    private boolean hasOldName(ScheduledBackup backup) {
        return backup.file().startsWith(cluster + "-scheduled-");
    }

    private String filePrefix() {
        return "%s-%016x-scheduled-".formatted(cluster, lineage);
    }

    /** A backup of another lineage may have the name of the scheduled time. */
    private String name(Instant due, List<ScheduledBackup> all, Instant now) {
        String usual = cluster + "-" + SUFFIX.format(due);
        boolean taken = all.stream().anyMatch(backup -> backup.name().equals(usual));
        return taken ? cluster + "-" + SUFFIX.format(now) : usual;
    }

    private static Stream<ScheduledBackup> newestFirst(List<ScheduledBackup> all, State state) {
        return all.stream()
                .filter(backup -> backup.state() == state)
                .sorted(Comparator.comparing(ScheduledBackup::due).reversed());
    }

    /**
     * The first backup is due immediately, so that configuration errors show early. Missed backups
     * are made up for once. Only one backup runs at a time.
     */
    private Optional<Instant> due(List<ScheduledBackup> present, Instant now) {
        boolean busy = present.stream().anyMatch(backup -> backup.state() == State.UNFINISHED);
        return busy
                ? Optional.empty()
                : schedule.last(now)
                        .filter(time -> present.stream().allMatch(b -> b.due().isBefore(time)));
    }

    private String freeFile(List<ScheduledBackup> present, List<ScheduledBackup> surplus) {
        Set<String> taken =
                present.stream()
                        .filter(backup -> backup.state() != State.FAILED)
                        .filter(backup -> !surplus.contains(backup))
                        .map(ScheduledBackup::file)
                        .collect(Collectors.toSet());
        Stream<String> inherited =
                present.stream()
                        .filter(this::hasOldName)
                        .sorted(Comparator.comparing(ScheduledBackup::due))
                        .map(ScheduledBackup::file);
        Stream<String> own =
                IntStream.rangeClosed(0, taken.size())
                        .mapToObj(place -> filePrefix() + place + ".db");
        return Stream.concat(inherited, own)
                .filter(file -> !taken.contains(file))
                .findFirst()
                .orElseThrow();
    }
}
