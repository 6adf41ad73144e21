package io.metastore.tests.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A member with one disk for the segments of its log, and one for all else. While only the first
 * hangs, its state and its snapshots get ahead of its log, as they can by chance on a single disk.
 */
public record SplitDisks(Member member, LoopDisk log, LoopDisk rest) {
    private static final int MEGABYTES = 1024;

    /** Starts a new cluster on such disks. The launcher removes them. */
    public static List<SplitDisks> start(Launcher launcher, Cluster cluster) {
        List<SplitDisks> machines =
                cluster.members().stream()
                        .map(
                                member ->
                                        new SplitDisks(
                                                member,
                                                launcher.newDisk(MEGABYTES),
                                                launcher.newDisk(member.dataDir(), MEGABYTES)))
                        .toList();
        // A new member refuses a directory that already has a place for its log.
        cluster.start();
        cluster.members().forEach(Member::kill);
        machines.forEach(SplitDisks::moveLog);
        cluster.start();
        return machines;
    }

    private void moveLog() {
        Path usual = rest.path().resolve("member/log");
        Path moved = log.path().resolve("log");
        Folders.copy(usual, moved);
        Folders.delete(usual);
        try {
            Files.createSymbolicLink(usual, moved);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // That syncs the move.
        log.remount();
        rest.remount();
    }

    /** The members end at once, and lose what they have not synced. Their disks work again. */
    public static void cutPower(Collection<SplitDisks> machines) {
        List<LoopDisk> disks =
                machines.stream().flatMap(each -> Stream.of(each.log, each.rest)).toList();
        LoopDisk.cutPower(disks);
        disks.forEach(LoopDisk::thaw);
        machines.forEach(each -> each.member.kill());
        disks.forEach(LoopDisk::remount);
    }
}
