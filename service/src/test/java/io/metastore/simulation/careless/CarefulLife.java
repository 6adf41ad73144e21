package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.admin.HistoryResponse.Relation;
import io.metastore.engine.Snapshot;
import io.metastore.simulation.careless.Chores.Backup;
import java.io.IOException;
import java.util.List;

/**
 * A life with bad luck, but without a human mistake. No member may stop or refuse another. Except
 * after a restore, none may tell a backup agent that its copy is of another history, which would
 * hold the backup.
 */
final class CarefulLife {
    enum Event {
        POWER_CUT,
        LEARNER,
        FULL_DISK,
        ABSENCE,
        RESTORED_ONE_BY_ONE,
        RESTORED_ALONE,
        SURVIVOR,
        SURVIVOR_AHEAD_OF_LOG
    }

    private final Chores chores;
    private final Site site;
    private final Recovery recovery;
    private final Backup backup;
    private final HistoryRequest.Builder agent = HistoryRequest.newBuilder();

    CarefulLife(Chores chores, Recovery recovery, Backup backup) {
        this.chores = chores;
        this.recovery = recovery;
        this.backup = backup;
        site = chores.site();
    }

    /** Stops all members, and starts them on the data of an old release. */
    void upgrade() {
        chores.awaitVoters();
        site.act("upgrades", chores.machines());
        chores.machines().forEach(Machine::stop);
        chores.shuffled().forEach(Machine::makeDataOld);
        check();
    }

    /** A member misses more terms than the others remember. */
    void stayAwayForLong() {
        List<Machine> all = chores.shuffled();
        chores.awaitVoters();
        all.get(2).stop();
        chores.electOften(all.subList(0, 2));
        check();
    }

    void meet(Event event) throws IOException {
        List<Machine> all = chores.shuffled();
        Machine one = all.get(0);
        List<Machine> others = all.subList(1, 3);
        chores.awaitVoters();
        site.act(event.name(), all);
        switch (event) {
            case POWER_CUT -> cutPower(all);
            case LEARNER -> {
                one.stop();
                recovery.remove(one.volume.owner.memberId(), others.get(0));
                recovery.addLearner(one, others.get(0));
            }
            case FULL_DISK -> fillDisk(one);
            case ABSENCE -> {
                one.stop();
                for (int i = 0; i < 15; i++) {
                    chores.write(site.any(others));
                }
            }
            case RESTORED_ONE_BY_ONE -> restoreOneByOne(one, others);
            case RESTORED_ALONE -> {
                all.forEach(Machine::stop);
                chores.restore(one, backup, List.of(one));
                agent.clear();
                goOnAlone(one, site.random().nextBoolean(), others);
            }
            case SURVIVOR -> {
                all.forEach(Machine::stop);
                goOnAlone(one, true, others);
            }
            case SURVIVOR_AHEAD_OF_LOG -> loseEndOfLog(one, others);
        }
        check();
    }

    /** The second failure comes during a start or an election. */
    private void cutPower(List<Machine> members) {
        members.forEach(Machine::stop);
        members.forEach(member -> member.start(false));
        site.pass(site.random().nextInt(2500));
        members.subList(site.random().nextInt(members.size()), members.size())
                .forEach(Machine::stop);
    }

    private void fillDisk(Machine member) {
        member.stop();
        member.setDiskFull(true);
        member.start(false);
        site.pass(3000);
        member.stop();
        member.setDiskFull(false);
    }

    private void restoreOneByOne(Machine late, List<Machine> first) {
        late.stop();
        first.forEach(machine -> chores.restore(machine, backup, chores.machines()));
        agent.clear();
        cutPower(first);
        chores.start(first);
        chores.write(first.get(0));
        site.pass(site.random().nextInt(3000));
        chores.restore(late, backup, chores.machines());
        late.start(false);
        site.pass(site.random().nextInt(300));
        late.stop();
    }

    /** The engine has flushed entries that the log has not synced. */
    private void loseEndOfLog(Machine survivor, List<Machine> lost) throws IOException {
        Volume.Copy earlier = survivor.copyDisk();
        for (int i = 0; i < 4; i++) {
            chores.write(survivor);
        }
        var facts = Content.read(survivor);
        Snapshot state = survivor.engine().snapshot();
        lost.forEach(Machine::stop);
        survivor.changeDisk(
                volume -> volume.putBack(new Volume.Copy(earlier.files(), earlier.owner(), state)));
        goOnAlone(survivor, true, lost);
        lost.forEach(member -> assertThat(Content.read(member)).isEqualTo(facts));
    }

    private void goOnAlone(Machine first, boolean forced, List<Machine> others) {
        first.start(forced);
        chores.start(List.of(first));
        others.forEach(machine -> recovery.add(machine, first));
    }

    private void check() {
        chores.start(chores.machines());
        chores.machines().forEach(chores::write);
        for (Machine member : chores.machines()) {
            assertThat(member.firstComplaint())
                    .as("what %s says without a mistake", member)
                    .isEmpty();
            HistoryResponse answer =
                    member.ask(
                                    (node, caller) ->
                                            node.tenant()
                                                    .lineages()
                                                    .describe(agent.build(), caller))
                            .orElseThrow();
            assertThat(answer.getRelation())
                    .as("what %s tells the agent", member)
                    .isIn(Relation.CONTINUES, Relation.UNKNOWN);
            agent.setSince(answer.getPosition());
        }
    }
}
