package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.member.Identity;
import io.metastore.node.Tenant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes through the members, remembers what each has shown, and checks what must hold whatever the
 * administrator does.
 */
final class Model {
    /** Time for an election, and for members to find out that they differ. */
    private static final long SETTLING_MILLIS = 4000;

    /** Time for members that all serve to ask each other. */
    private static final long MEETING_MILLIS = 1600;

    private record Seen(int run, Set<String> facts) {}

    private final Site site;
    private final List<Machine> machines;
    private final boolean writesDefault;

    /** What each machine has last shown with the disk that it has. */
    private final Map<Machine, Seen> seen = new LinkedHashMap<>();

    private final LastingWatcher watcher;
    private int writes;

    Model(Site site, List<Machine> machines) {
        this.site = site;
        this.machines = machines;
        watcher = new LastingWatcher(site);
        writesDefault = site.random().nextBoolean();
    }

    void diskChanged(Machine machine) {
        seen.remove(machine);
    }

    /** No member can know of that, so the manual says to restart clients. */
    void diskPutBack() {
        watcher.diskPutBack();
    }

    /** Lets the members come to rest, and then checks them. Returns those that are ready. */
    List<Machine> settle() {
        site.await(
                SETTLING_MILLIS,
                () ->
                        machines.stream()
                                .allMatch(machine -> !machine.isRunning() || machine.serves()));
        Map<Machine, Set<String>> ready = read();
        if (ready.keySet().stream().map(Model::members).distinct().count() > 1) {
            // Two majorities cannot know of each other before one has asked the other.
            site.act("two majorities", ready.keySet());
            site.pass(MEETING_MILLIS);
            ready = read();
        }
        requireEqual(ready);
        return List.copyOf(ready.keySet());
    }

    private Map<Machine, Set<String>> read() {
        Map<Machine, Set<String>> ready = new LinkedHashMap<>();
        machines.forEach(
                machine -> Content.read(machine).ifPresent(facts -> ready.put(machine, facts)));
        ready.forEach(this::requireNothingLost);
        ready.keySet().removeIf(machine -> !machine.serves());
        return ready;
    }

    private static void requireEqual(Map<Machine, Set<String>> ready) {
        ready.forEach(
                (one, facts) ->
                        ready.forEach(
                                (other, its) -> {
                                    if (calls(one, other) && isRelated(one, other)) {
                                        assertThat(its)
                                                .as("%s and %s are ready, and differ", one, other)
                                                .isEqualTo(facts);
                                    }
                                }));
    }

    /**
     * With other IDs for both the cluster and the member, an address may just have been used again.
     */
    private static boolean isRelated(Machine caller, Machine called) {
        Identity identity = called.node().identity();
        return identity.clusterId() == caller.node().identity().clusterId()
                || members(caller).containsValue(identity.memberId());
    }

    private void requireNothingLost(Machine machine, Set<String> facts) {
        if (!facts.isEmpty() && !facts.equals(Set.of("user root"))) {
            assertThat(facts)
                    .as("%s serves data without authentication", machine)
                    .contains(Content.CLOSED);
        }
        Seen before = seen.put(machine, new Seen(machine.runs(), facts));
        if (before == null) {
            return;
        }
        if (before.facts().contains(Content.CLOSED)) {
            assertThat(facts)
                    .as("%s has kept its disk, and is open", machine)
                    .contains(Content.CLOSED);
        }
        if (before.run() == machine.runs()) {
            assertThat(before.facts())
                    .as("%s has lost data while it ran", machine)
                    .isSubsetOf(facts);
        }
    }

    /** Whether a member has the address of a machine in its list. */
    static boolean calls(Machine member, Machine other) {
        return members(member).containsKey(other.url);
    }

    /** The IDs in a member's list, by address. */
    static Map<String, Long> members(Machine member) {
        Map<String, Long> ids = new TreeMap<>();
        member.node()
                .cluster()
                .members()
                .forEach(listed -> ids.put(listed.getPeerURLs(0), listed.getID()));
        return ids;
    }

    /** Writes through a member, and reads that back. Returns whether all was acknowledged. */
    boolean write(Machine member, int count) {
        List<String> acknowledged = new ArrayList<>();
        while (acknowledged.size() < count) {
            Optional<String> fact = member.serves() ? writeOne(member) : Optional.empty();
            if (fact.isEmpty()) {
                return false;
            }
            acknowledged.add(fact.get());
        }
        watcher.resumeAt(member);
        read().forEach(
                        (other, facts) -> {
                            if (member.serves() && members(other).equals(members(member))) {
                                assertThat(facts)
                                        .as("%s lacks what %s has acknowledged", other, member)
                                        .containsAll(acknowledged);
                            }
                        });
        return true;
    }

    private Optional<String> writeOne(Machine member) {
        site.scheduler().count("writes");
        if (!member.node().tenant().hasAuthentication()) {
            return Content.close(member);
        }
        String name = "n" + ++writes;
        List<Tenant> tenants = new ArrayList<>(member.node().tenants().added());
        if (tenants.size() < 2 && site.random().nextBoolean()) {

            return Content.addTenant(member, name);
        }
        if (writesDefault) {
            tenants.add(member.node().tenant());
        }
        return tenants.isEmpty() || site.random().nextInt(4) == 0
                ? Content.addUser(member, name)
                : Content.put(member, site.any(tenants), name);
    }
}
