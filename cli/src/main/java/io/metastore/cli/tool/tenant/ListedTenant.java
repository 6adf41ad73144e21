package io.metastore.cli.tool.tenant;

import static io.metastore.input.YamlSection.wrong;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.api.TenantLimit;
import io.metastore.api.TenantNames;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.Texts;
import io.metastore.input.YamlFile;
import io.metastore.input.YamlFile.Scalar;
import io.metastore.input.YamlSection;
import io.metastore.result.TenantJson;
import io.metastore.tls.UnusableCertificateException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A tenant in a file that {@code tenant list -w json} has written, or a person.
 *
 * @param settings only those that the file has
 * @param hasData whether the file shows keys or users, or that it waits for them
 */
record ListedTenant(String name, int line, TenantSettings settings, boolean hasData) {
    /** Enough for 10,000 tenants with their authorities. */
    private static final int CHARACTERS_MAX = 32 << 20;

    /** Leaves out the copies of restores and moves. An exception names the line. */
    static List<ListedTenant> read(InputStream in) throws IOException {
        var file =
                YamlSection.of(
                        new Scalar("the file", true, 1), YamlFile.readUnique(in, CHARACTERS_MAX));

        file.allow(fields(TenantJson.TenantList.class));
        Map<String, ListedTenant> tenants = new LinkedHashMap<>();
        for (Map<?, ?> values : file.list("items", Map.class)) {
            Scalar start =
                    values.keySet().stream().findFirst().orElse(null) instanceof Scalar first
                            ? first
                            : file.key("items");
            var item = YamlSection.of(new Scalar("a tenant", true, start.line()), values);
            item.allow(fields(TenantJson.class));
            Scalar name = item.scalar("name");
            boolean copy =
                    name.text().endsWith(TenantNames.RESTORE)
                            || (item.has("place")
                                    && item.scalar("place").text().matches("copying|gone"));
            if (!copy && tenants.put(name.text(), of(name, item)) != null) {
                throw wrong(name, "the tenant %s is listed twice".formatted(name));
            }
        }
        return List.copyOf(tenants.values());
    }

    private static String[] fields(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toArray(String[]::new);
    }

    private static ListedTenant of(Scalar name, YamlSection item) throws IOException {
        String problem = TenantNames.problemOfName(name.text());
        if (!problem.isEmpty()) {
            boolean isDefault = name.text().equals(TenantNames.DEFAULT);
            throw wrong(name, isDefault ? problem : "the name \"%s\" %s".formatted(name, problem));
        }
        boolean keys = item.has("keys") && !item.scalar("keys").text().equals("0");
        boolean hasData = keys || item.isOn("authEnabled") || item.isOn("awaitsData");
        return new ListedTenant(name.text(), name.line(), settings(item), hasData);
    }

    private static TenantSettings settings(YamlSection item) throws IOException {
        var settings = TenantSettings.newBuilder();
        if (item.has("hosts")) {
            settings.setHosts(texts(item, "hosts", TenantFlags::host));
        }
        if (item.has("authorities")) {
            settings.setAuthorities(texts(item, "authorities", ListedTenant::certificates));
        }
        if (item.has("open")) {
            settings.setOpen(item.isOn("open"));
        }
        if (item.has("byHostOnly")) {
            settings.setByHostOnly(item.isOn("byHostOnly"));
        }
        if (item.has("limits")) {
            settings.setLimits(limits(item.section("limits")));
        }
        return settings.build();
    }

    private static TenantLimits limits(YamlSection given) throws IOException {
        given.allow(fields(TenantJson.Limits.class));
        var limits = TenantLimits.newBuilder();
        for (TenantLimit limit : TenantLimit.values()) {
            String key = limit.jsonName();
            if (given.has(key)) {
                limit.set(limits, parsed(key, given.scalar(key), text -> value(limit, text)));
            }
        }
        return limits.build();
    }

    private static String certificates(String pem) {
        return TenantFlags.certificates(Path.of("the text"), pem.getBytes(UTF_8));
    }

    /** A number, or what the flag takes. */
    private static long value(TenantLimit limit, String text) {
        boolean inSeconds = limit.unit() == TenantLimit.Unit.SECONDS && text.matches("\\d+");
        return TenantFlags.value(limit, inSeconds ? text + "s" : text);
    }

    private static Texts texts(YamlSection item, String key, UnaryOperator<String> parser)
            throws IOException {
        Set<String> texts = new LinkedHashSet<>();
        for (Scalar text : item.list(key, Scalar.class)) {
            texts.add(parsed(key, text, parser));
        }
        return Texts.newBuilder().addAllValues(texts).build();
    }

    private static <T> T parsed(String key, Scalar text, Function<String, T> parser)
            throws IOException {
        try {
            return parser.apply(text.text());
        } catch (IllegalArgumentException | UnusableCertificateException e) {
            throw wrong(text, key + ": " + e.getMessage());
        }
    }
}
