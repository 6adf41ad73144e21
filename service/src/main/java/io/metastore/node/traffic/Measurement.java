package io.metastore.node.traffic;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.Load;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The traffic of one interval on this member, in tables of fixed size. Any thread. */
public final class Measurement {
    private static final int ROWS_MAX = 1024;

    private final ByteString prefix;
    private final String client;

    private final long[] total = Amount.NOTHING.figures();
    private final HeavyHitters<Client> clients = new HeavyHitters<>(ROWS_MAX, name -> name);
    private final HeavyHitters<Client> connections = new HeavyHitters<>(ROWS_MAX, name -> name);
    private final HeavyHitters<Target> prefixes = new HeavyHitters<>(ROWS_MAX, Target::detached);
    private final HeavyHitters<Target> keys = new HeavyHitters<>(ROWS_MAX, Target::detached);

    /** By connection. They wait here, because an agent may be recognized only by a later poll. */
    private final Map<Client, Amount> polls = new HashMap<>();

    /** The connections that have probed the revision, as backup agents and followers do. */
    private final Set<Client> agents = new HashSet<>();

    /**
     * @param prefix only keys within it count; if it is empty, so do requests without keys
     * @param client only this user or address counts, unless it is empty
     */
    Measurement(ByteString prefix, String client) {
        this.prefix = prefix;
        this.client = client;
    }

    void add(Client sender, Activity activity, String tenant) {
        if (!client.isEmpty() && !sender.isNamed(client)) {
            return;
        }
        if (activity.isPoll() && prefix.isEmpty() && client.isEmpty()) {
            addPoll(sender, activity);
            return;
        }
        Map<Target, Amount> byKey = new HashMap<>();
        Map<Target, Amount> byPrefix = new HashMap<>();
        activity.parts()
                .forEach(
                        (target, amount) -> {
                            if (target.key().startsWith(prefix)) {
                                ByteString group = Prefixes.of(target.key(), prefix.size());
                                byKey.merge(target.shortened().in(tenant), amount, Amount::join);
                                byPrefix.merge(
                                        Target.ofPrefix(group).in(tenant), amount, Amount::join);
                            }
                        });
        if (prefix.isEmpty()) {
            add(sender, activity.whole(), byKey, byPrefix);
        } else if (!byKey.isEmpty()) {
            Amount within = byPrefix.values().stream().reduce(Amount.NOTHING, Amount::join);
            add(sender, within, byKey, byPrefix);
        }
    }

    private synchronized void add(
            Client sender, Amount whole, Map<Target, Amount> byKey, Map<Target, Amount> byPrefix) {
        long[] figures = whole.figures();
        for (int i = 0; i < total.length; i++) {
            total[i] += figures[i];
        }
        clients.add(sender.withoutConnection(), figures);
        connections.add(sender, figures);
        byKey.forEach((key, amount) -> keys.add(key, amount.figures()));
        byPrefix.forEach((group, amount) -> prefixes.add(group, amount.figures()));
    }

    private synchronized void addPoll(Client sender, Activity poll) {
        if (polls.size() == ROWS_MAX && !polls.containsKey(sender)) {
            add(sender, poll.whole(), Map.of(), Map.of());
            return;
        }
        polls.merge(sender, poll.whole(), Amount::plus);
        if (poll.probesRevision()) {
            agents.add(sender);
        }
    }

    /** Moves the polls of all clients that are no agents into the rows. */
    private void countOtherPolls() {
        polls.forEach(
                (sender, amount) -> {
                    if (!agents.contains(sender)) {
                        add(sender, amount, Map.of(), Map.of());
                    }
                });
        polls.keySet().retainAll(agents);
    }

    /** All rows, in no order, with their figures per second. */
    public synchronized TopResponse result(double seconds) {
        countOtherPolls();
        return TopResponse.newBuilder()
                .setTotal(load(total, seconds))
                .setAgentPolls(polls.values().stream().mapToLong(Amount::requests).sum() / seconds)
                .addAllClients(rows(clients, Measurement::row, seconds))
                .addAllConnections(rows(connections, Measurement::row, seconds))
                .addAllPrefixes(rows(prefixes, Measurement::row, seconds))
                .addAllKeys(rows(keys, Measurement::row, seconds))
                .setApproximate(
                        clients.isApproximate()
                                || connections.isApproximate()
                                || prefixes.isApproximate()
                                || keys.isApproximate())
                .build();
    }

    private static <N> List<TopRow> rows(
            HeavyHitters<N> table, Function<N, TopRow.Builder> row, double seconds) {
        List<TopRow> rows = new ArrayList<>();
        table.forEach(
                (name, sums) -> rows.add(row.apply(name).setLoad(load(sums, seconds)).build()));
        return rows;
    }

    private static TopRow.Builder row(Client client) {
        return TopRow.newBuilder()
                .setUser(client.user())
                .setAddress(client.address())
                .setApi(client.api());
    }

    private static TopRow.Builder row(Target target) {
        return TopRow.newBuilder()
                .setKey(target.key())
                .setRange(target.range())
                .setTenant(target.tenant());
    }

    private static Load load(long[] sums, double seconds) {
        return Load.newBuilder()
                .setRequests(sums[0] / seconds)
                .setWrites(sums[1] / seconds)
                .setBytes(sums[2] / seconds)
                .setEvents(sums[3] / seconds)
                .build();
    }
}
