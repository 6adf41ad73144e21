package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.backup.BackupWriter;
import io.metastore.engine.Snapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** What both a careful and a careless administrator do with a cluster that works. */
record Chores(Site site, List<Machine> machines, Model model) {
    /** More than a member remembers. */
    private static final int MANY_TERMS = 520;

    record Backup(Path file, Set<String> facts) {}

    List<Machine> shuffled() {
        List<Machine> all = new ArrayList<>(machines);
        Collections.shuffle(all, new Random(site.random().nextLong()));
        return all;
    }

    /** Empty unless the member is ready. */
    Optional<Backup> backUp(Machine member, String name) throws IOException {
        Optional<Set<String>> facts = Content.read(member);
        if (facts.isEmpty() || !member.isRunning()) {
            return Optional.empty();
        }
        Path file = site.directory().resolve(name);
        try (Snapshot state = member.engine().snapshot();
                OutputStream out = Files.newOutputStream(file)) {
            out.write(BackupWriter.of(state).writeDatabase(Channels.newChannel(out)));
        }
        return Optional.of(new Backup(file, facts.get()));
    }

    /** The value of {@code --initial-cluster} that names these machines. */
    static Map<String, List<String>> flagsOf(List<Machine> members) {
        Map<String, List<String>> cluster = new TreeMap<>();
        members.forEach(member -> cluster.put(member.name, List.of(member.url)));
        return cluster;
    }

    /** Restores a machine as one of these members, whom its flags then name. */
    void restore(Machine machine, Backup backup, List<Machine> members) {
        site.act("members restored", machine);
        machine.changeDisk(
                volume -> volume.restore(backup.file(), machine.founder(flagsOf(members))));
        machine.setFlags(flagsOf(members), false);
        model.diskChanged(machine);
    }

    void restoreAll(Backup backup) {
        machines.forEach(machine -> restore(machine, backup, machines));
        start(machines);
    }

    /** Starts members, and requires that they serve. */
    void start(List<Machine> members) {
        members.forEach(member -> member.start(false));
        boolean serve = site.await(30_000, () -> members.stream().allMatch(Machine::serves));
        assertThat(serve)
                .as("%s serve. %s", members, members.stream().map(Machine::lastWords).toList())
                .isTrue();
    }

    /** A new member serves a moment before it votes. Until then, the cluster can spare nobody. */
    void awaitVoters() {
        site.pass(2000);
    }

    /** Waits for an election if it has to. */
    void write(Machine member) {
        for (int attempts = 1; !model.write(member, 2); attempts++) {
            assertThat(attempts)
                    .as("%s takes writes. %s", member, member.lastWords())
                    .isLessThan(15);
            site.pass(1000);
        }
    }

    /** Hands the lead around among running members. */
    void electOften(List<Machine> members) {
        site.act("many terms", members);
        long last = members.get(0).status().term() + MANY_TERMS;
        for (int turn = 0; members.get(0).status().term() < last; turn++) {
            assertThat(turn).as("the lead moves").isLessThan(10 * MANY_TERMS);
            Machine next = members.get(turn % members.size());
            members.forEach(member -> member.handOverTo(next));
            site.await(2000, next::leads);
        }
    }
}
