package io.metastore.node.top;

import com.google.common.primitives.Doubles;
import io.metastore.api.admin.Load;
import io.metastore.api.admin.TopRequest.Order;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds up the results of measurements, and keeps the busiest rows of each list. */
final class Ranking {
    private final List<TopResponse> results;
    private final Order order;
    private final int limit;
    private final Load total;
    private final List<String> cut = new ArrayList<>();

    private Ranking(List<TopResponse> results, Order order, int limit) {
        this.results = results;
        this.order = order;
        this.limit = limit;
        Stream<Load> totals = results.stream().map(TopResponse::getTotal);
        total = totals.reduce(Load.getDefaultInstance(), Ranking::sum);
    }

    static TopResponse.Builder of(List<TopResponse> results, Order order, int limit) {
        var ranking = new Ranking(results, order, limit);
        return TopResponse.newBuilder()
                .setTotal(ranking.total)
                .setAgentPolls(results.stream().mapToDouble(TopResponse::getAgentPolls).sum())
                .addAllClients(ranking.busiest("clients", TopResponse::getClientsList))
                .addAllConnections(ranking.busiest("connections", TopResponse::getConnectionsList))
                .addAllPrefixes(ranking.busiest("prefixes", TopResponse::getPrefixesList))
                .addAllKeys(ranking.busiest("keys", TopResponse::getKeysList))
                .addAllCut(ranking.cut)
                .setApproximate(results.stream().anyMatch(TopResponse::getApproximate));
    }

    private List<TopRow> busiest(String name, Function<TopResponse, List<TopRow>> list) {
        Map<TopRow, Load> byName = new LinkedHashMap<>();
        for (TopResponse result : results) {
            for (TopRow row : list.apply(result)) {
                byName.merge(row.toBuilder().clearLoad().build(), row.getLoad(), Ranking::sum);
            }
        }
        if (byName.size() > limit) {
            cut.add(name);
        }
        Comparator<Load> ascending =
                Comparator.comparingDouble(this::weight)
                        .thenComparingDouble(Load::getRequests)
                        .thenComparingDouble(Load::getBytes);
        return byName.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(ascending.reversed()))
                .limit(limit)
                .map(row -> row.getKey().toBuilder().setLoad(row.getValue()).build())
                .toList();
    }

    private double weight(Load load) {
        return switch (order) {
            case REQUESTS -> load.getRequests();
            case WRITES -> load.getWrites();
            case BYTES -> load.getBytes();
            case EVENTS -> load.getEvents();
            case SHARE, UNRECOGNIZED ->
                    Doubles.max(
                            share(load.getRequests(), total.getRequests()),
                            share(load.getBytes(), total.getBytes()),
                            share(load.getEvents(), total.getEvents()));
        };
    }

    private static double share(double part, double whole) {
        return whole > 0 ? part / whole : 0;
    }

    private static Load sum(Load one, Load other) {
        return Load.newBuilder()
                .setRequests(one.getRequests() + other.getRequests())
                .setWrites(one.getWrites() + other.getWrites())
                .setBytes(one.getBytes() + other.getBytes())
                .setEvents(one.getEvents() + other.getEvents())
                .build();
    }
}
