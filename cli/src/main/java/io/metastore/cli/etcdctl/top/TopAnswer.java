package io.metastore.cli.etcdctl.top;

import io.metastore.api.admin.Load;
import io.metastore.api.admin.MemberLoad;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.TopRow;
import io.metastore.api.admin.Vitals;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** A measurement. Its JSON has the fields of the HTTP interface. */
record TopAnswer(TopResponse message) implements Answer {
    TopText text() {
        return new TopText(message);
    }

    @Override
    public void simple(Lines lines) {
        text().lines(Integer.MAX_VALUE).forEach(lines::line);
    }

    @Override
    public String tableText() {
        return text().tables();
    }

    @Override
    public String json(boolean hex) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("seconds", message.getIntervalMillis() / 1000.0);
        fields.put("approximate", message.getApproximate());
        fields.put("total", load(message.getTotal()));
        fields.put("members", message.getMembersList().stream().map(TopAnswer::member).toList());
        fields.put("clients", message.getClientsList().stream().map(TopAnswer::client).toList());
        fields.put(
                "connections",
                message.getConnectionsList().stream().map(TopAnswer::client).toList());
        fields.put("prefixes", message.getPrefixesList().stream().map(TopAnswer::prefix).toList());
        fields.put("keys", message.getKeysList().stream().map(TopAnswer::key).toList());
        fields.put("cut", message.getCutList());
        return GoJson.readableLine(fields);
    }

    private static Map<String, Object> member(MemberLoad member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", Long.toHexString(member.getId()));
        fields.put("name", member.getName());
        fields.put("state", member.getState().name().toLowerCase(Locale.ROOT));
        fields.put("leader", member.getLeader());
        if (member.hasLoad()) {
            fields.put("load", load(member.getLoad()));
        }
        if (member.hasVitals()) {
            fields.put("vitals", vitals(member.getVitals()));
        }
        return fields;
    }

    private static Map<String, Object> vitals(Vitals vitals) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (vitals.hasLatencyMillis()) {
            fields.put("latencyMillis", vitals.getLatencyMillis());
        }
        if (vitals.hasSyncMillis()) {
            fields.put("syncMillis", vitals.getSyncMillis());
        }
        fields.put("diskWaitMillis", vitals.getDiskWaitMillis());
        fields.put("pausedPercent", rounded(vitals.getPausedPercent()));
        fields.put("cpuPercent", rounded(vitals.getCpuPercent()));
        fields.put("heapBytes", vitals.getHeapBytes());
        fields.put("heapBytesMax", vitals.getHeapBytesMax());
        fields.put("troubles", vitals.getTroublesList());
        fields.put("cause", vitals.getCause().name().toLowerCase(Locale.ROOT));
        return fields;
    }

    private static Map<String, Object> client(TopRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("user", row.getUser());
        fields.put("address", row.getAddress());
        if (!row.getApi().isEmpty()) {
            fields.put("api", row.getApi());
        }
        fields.put("load", load(row.getLoad()));
        return fields;
    }

    private static Map<String, Object> prefix(TopRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("prefix", row.getKey());
        fields.put("load", load(row.getLoad()));
        return fields;
    }

    private static Map<String, Object> key(TopRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("key", row.getKey());
        fields.put("range", row.getRange());
        fields.put("load", load(row.getLoad()));
        return fields;
    }

    private static Map<String, Object> load(Load load) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("requests", rounded(load.getRequests()));
        fields.put("writes", rounded(load.getWrites()));
        fields.put("bytes", rounded(load.getBytes()));
        fields.put("events", rounded(load.getEvents()));
        return fields;
    }

    /** Unlike a large double, it is written without an exponent. */
    private static BigDecimal rounded(double rate) {
        return BigDecimal.valueOf(rate).setScale(2, RoundingMode.HALF_UP);
    }
}
