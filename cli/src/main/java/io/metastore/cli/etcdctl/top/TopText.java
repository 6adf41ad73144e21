package io.metastore.cli.etcdctl.top;

import io.metastore.api.admin.Load;
import io.metastore.api.admin.MemberLoad;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import io.metastore.cli.tool.ByteSize;
import io.metastore.cli.tool.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A measurement for people. */
record TopText(TopResponse top) {
    private static final int LISTS = 3;
    private static final int CONNECTIONS_PER_CLIENT_MAX = 3;

    /** The lists are shortened to fit into the height. */
    List<String> lines(int height) {
        List<String> lines = new ArrayList<>(summary());
        // Each list also has an empty line and its headings.
        int rowsMax = Math.max(1, (height - lines.size()) / LISTS - 2);
        for (List<List<String>> list : lists(rowsMax)) {
            lines.add("");
            list.forEach(row -> lines.add(Cells.line(row)));
        }
        return lines;
    }

    String tables() {
        var text = new StringBuilder(String.join("\n", summary())).append('\n');
        lists(Integer.MAX_VALUE).forEach(list -> text.append(TextTable.of(list, false)));
        return text.toString();
    }

    private List<String> summary() {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Per second: %s requests, %s writes, %s, %s events"
                        .formatted(row(top.getTotal(), "").toArray()));
        lines.add(
                top.getMembersList().stream()
                        .filter(MemberLoad::hasLoad)
                        .map(one -> name(one) + " " + Cells.number(one.getLoad().getRequests()))
                        .collect(Collectors.joining(", ", "Requests by member: ", "")));
        top.getMembersList().stream()
                .filter(member -> !member.hasLoad())
                .forEach(member -> lines.add("Not counted: " + name(member) + reason(member)));
        if (top.getApproximate()) {
            lines.add(Cells.APPROXIMATE);
        }
        return lines;
    }

    private static String name(MemberLoad member) {
        return member.getName().isEmpty()
                ? Long.toHexString(member.getId())
                : Cells.name(member.getName());
    }

    private static String reason(MemberLoad member) {
        return switch (member.getState()) {
            case UNSUPPORTED -> " runs an older program";
            case BUSY -> " runs too many measurements";
            default -> " does not respond";
        };
    }

    private List<List<List<String>>> lists(int rowsMax) {
        var prefixes =
                top.getPrefixesList().stream()
                        .map(row -> row(row.getLoad(), Cells.prefix(row.getKey())));
        var keys = top.getKeysList().stream().map(row -> row(row.getLoad(), key(row)));
        return List.of(
                list("CLIENT", clients(rowsMax).stream(), rowsMax),
                list("PREFIX", prefixes, rowsMax),
                list("KEY", keys, rowsMax));
    }

    private static List<List<String>> list(String name, Stream<List<String>> rows, int rowsMax) {
        var headings = List.of("REQUESTS/S", "WRITES/S", "BYTES/S", "EVENTS/S", name);
        return Stream.concat(Stream.of(headings), rows.limit(rowsMax)).toList();
    }

    /** Connections stand below their client, as far as they take no room from other clients. */
    private List<List<String>> clients(int rowsMax) {
        List<List<String>> rows = new ArrayList<>();
        int spare = Math.max(0, rowsMax - top.getClientsCount());
        for (TopRow client : top.getClientsList()) {
            List<TopRow> connections =
                    top.getConnectionsList().stream().filter(one -> isOf(client, one)).toList();
            String user = client.getUser().isEmpty() ? "" : Cells.name(client.getUser()) + " at ";
            if (connections.size() == 1 && connections.get(0).getLoad().equals(client.getLoad())) {
                rows.add(row(client.getLoad(), user + address(connections.get(0))));
                continue;
            }
            rows.add(row(client.getLoad(), user + address(client)));
            int shown = Math.min(connections.size(), Math.min(spare, CONNECTIONS_PER_CLIENT_MAX));
            spare -= shown;
            connections
                    .subList(0, shown)
                    .forEach(one -> rows.add(row(one.getLoad(), "  " + address(one))));
        }
        return rows;
    }

    private static boolean isOf(TopRow client, TopRow connection) {
        String address = connection.getAddress();
        int port = address.lastIndexOf(':');
        return connection.getUser().equals(client.getUser())
                && (port < 0 ? address : address.substring(0, port)).equals(client.getAddress());
    }

    private static String address(TopRow row) {
        String address = row.getAddress().isEmpty() ? "Unix socket" : Cells.name(row.getAddress());
        return row.getApi().isEmpty() ? address : address + " " + Cells.name(row.getApi());
    }

    private static String key(TopRow row) {
        return Cells.name(row.getKey()) + (row.getRange() ? "*" : "");
    }

    private static List<String> row(Load load, String name) {
        return List.of(
                Cells.number(load.getRequests()),
                Cells.number(load.getWrites()),
                ByteSize.text(Math.round(load.getBytes())),
                Cells.number(load.getEvents()),
                name);
    }
}
