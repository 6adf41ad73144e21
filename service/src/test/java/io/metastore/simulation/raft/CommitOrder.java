package io.metastore.simulation.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.apply.Entry;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantSizes;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.simulation.process.Scheduler;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the group has agreed on, in order, as the simulation sees it at the moment of each commit,
 * and the state that a member without any fault would have after each entry.
 */
public final class CommitOrder {
    private final Scheduler scheduler;
    private final Bugs bugs;
    private final List<LogEntry> entries = new ArrayList<>();
    private final Map<Long, Integer> hashes = new HashMap<>();
    private final Reference own;
    private final Map<Integer, Reference> tenants = new TreeMap<>();

    /** The tenants that existed after the last entry. */
    private Register register;

    /** The hash of the whole state that the first member had, by tenant and index. */
    private final Map<List<Long>, Integer> tenantHashes = new HashMap<>();

    public CommitOrder(Scheduler scheduler, Bugs bugs) {
        this.scheduler = scheduler;
        this.bugs = bugs;
        this.own = new Reference(scheduler, bugs);
        this.register = own.stores.tenants().register();
    }

    /** The tenant with this number, which may be gone or yet to come; 0 for "default". */
    public Reference of(int tenant) {
        return tenant == 0
                ? own
                : tenants.computeIfAbsent(tenant, first -> Reference.ofTenant(scheduler, bugs));
    }

    public Register register() {
        return register;
    }

    /** Entries committed so far. */
    public long index() {
        return entries.size();
    }

    /** The last entry that changes the state. */
    public long appliedIndex() {
        return own.engine.appliedIndex();
    }

    /** A member has learned that entries of its log are committed. */
    void committed(DiskLog log, long after, long index) {
        for (long i = Math.max(after, log.baseIndex()) + 1; i <= index; i++) {
            LogEntry entry = log.get(i);
            if (i <= entries.size()) {
                checkSame(entries.get((int) i - 1), entry);
            } else if (i == entries.size() + 1) {
                entries.add(entry.copy());
                apply(entry.copy());
            } else {
                throw new AssertionError("entry " + i + " committed after " + entries.size());
            }
        }
    }

    /**
     * A member is about to apply an entry of the real log. The log's own entries before it are
     * never seen, and count as empty.
     */
    public void applying(long index, long term, byte[] data) {
        var entry = new LogEntry(index, term, data.clone(), Group.of(List.of()));
        if (index <= entries.size()) {
            checkSame(entries.get((int) index - 1), entry);
            return;
        }
        while (entries.size() < index - 1) {
            entries.add(new LogEntry(entries.size() + 1, 0, null, entry.group()));
        }
        entries.add(entry);
        apply(entry.copy());
    }

    /** The member list after the last entry. */
    public List<Member> members() {
        return own.stores.members().members();
    }

    private static void checkSame(LogEntry known, LogEntry entry) {
        if (known.term() != entry.term() || !Arrays.equals(known.data(), entry.data())) {
            throw new AssertionError(
                    "two entries committed at the same index: " + known + " and " + entry);
        }
    }

    private void apply(LogEntry logEntry) {
        byte[] data = logEntry.data();
        if (data == null) {
            return;
        }
        Entry entry = Entry.parse(data);
        Map<Integer, List<Command>> parts = new TreeMap<>();
        own.apply(logEntry, entry, command -> assign(command, parts));
        register = own.stores.tenants().register();
        if (parts.size() > 1) {
            scheduler.count("entries of several tenants");
        }
        parts.forEach(
                (tenant, commands) ->
                        of(tenant)
                                .apply(
                                        logEntry,
                                        new Entry(
                                                1,
                                                logEntry.index(),
                                                entry.leaseClockMillis(),
                                                commands,
                                                entry.unixSeconds()),
                                        command -> {}));
    }

    private void assign(Command command, Map<Integer, List<Command>> parts) {
        int tenant = command.getTenant();
        if (register.numbered(tenant) != null
                && own.stores.tenants().register().numbered(tenant) != null) {
            parts.computeIfAbsent(tenant, first -> new ArrayList<>())
                    .add(command.toBuilder().clearTenant().build());
        } else if (tenant != 0) {
            scheduler.count("commands of removed tenants");
        }
    }

    /** Compares the state of a member with what it has to be. */
    public void check(String member, Engine state) {
        long index = state.appliedIndex();
        if (index > entries.size()) {
            throw new AssertionError(member + " has applied " + index + ", which is not committed");
        }
        if (hashOf(state) != hashes.computeIfAbsent(index, at -> hashOf(own.at(at)))) {
            throw new AssertionError(
                    "%s differs from the commit order at %d".formatted(member, index));
        }
        TenantStore.read(state).all().forEach(tenant -> check(member, state, tenant.getNumber()));
    }

    private void check(String member, Engine state, int number) {
        long index = state.appliedIndex();
        String where = "tenant %d of %s at %d".formatted(number, member, index);
        var tenant = new TenantEngine(state, number, () -> {});
        assertThat(contents(tenant)).as(where).isEqualTo(contents(of(number).at(index)));
        assertThat(tenant.usage()).as(where).isEqualTo(TenantSizes.recount(state, number));
        int hash = hashOf(tenant);
        assertThat(hash)
                .as(where)
                .isEqualTo(
                        tenantHashes.merge(
                                List.of((long) number, index), hash, (first, later) -> first));
    }

    private static int hashOf(Engine state) {
        return new MvccStore(state).hasher().ofState().hash().hash();
    }

    private static List<Object> contents(Engine state) {
        var store = new MvccStore(state);
        List<Object> contents = new ArrayList<>(LeaseRows.all(state));
        contents.add(store.hasher().computedAt(0).hash());
        try (ReadTxn read = store.read()) {
            read.visit(KeyRange.everything(), contents::add);
        }
        return contents;
    }

    /** Commands by kind, to see what a run has exercised. */
    Map<Command.RequestCase, Integer> commands() {
        Map<Command.RequestCase, Integer> counts = new HashMap<>();
        for (LogEntry entry : entries) {
            byte[] data = entry.data();
            if (data != null) {
                Entry.parse(data)
                        .commands()
                        .forEach(
                                command -> counts.merge(command.getRequestCase(), 1, Integer::sum));
            }
        }
        return counts;
    }
}
