package io.metastore.surface;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingStatus;
import io.metastore.settings.SettingsTable;
import io.metastore.settings.ValueType;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The flags of the server, with their variables, properties and keys in a configuration file. */
@SuppressWarnings("rawtypes") // also compiled against releases whose Setting has no type parameter
final class SettingSurface {
    private final Internals variables = Internals.of("app.sources.Variables");
    private final Internals fileKeys = Internals.of("app.sources.FileKeys");
    private final Surface surface;

    SettingSurface(Surface surface) {
        this.surface = surface;
    }

    void addAll() {
        SettingsTable.all().forEach(this::add);
        SettingsTable.experimental().forEach(this::add);
        for (Object section : ((Map<?, ?>) fileKeys.constant("SECTIONS")).keySet()) {
            addFileKey(section + ".*");
        }
        for (Object key : ((Map<?, ?>) fileKeys.constant("RENAMED")).keySet()) {
            addFileKey(key.toString());
        }
    }

    private void addFileKey(String key) {
        surface.offers("server file key " + key, "sets --" + fileKeys.callStatic("setting", key));
    }

    private void add(Setting setting) {
        if (setting.status() == SettingStatus.REMOVED) {
            return;
        }
        String flag = "server --" + setting.name();
        surface.offers(
                flag,
                "default " + setting.defaultText(),
                "file key " + fileKeys.callStatic("setting", setting.name()),
                "property " + setting.property(),
                "variable " + setting.variable((String) variables.constant("OWN_PREFIX")));
        if (!setting.own()) {
            surface.offers(
                    flag,
                    "variable " + setting.variable((String) variables.constant("ETCD_PREFIX")));
        }
        if (Set.of("EFFECTIVE", "RELOADABLE").contains(setting.status().name())) {
            surface.offers(flag, "its effect");
        } else if (setting.status() == SettingStatus.BLOCKED) {
            surface.needs(flag, "its default");
        }
        addType(flag, setting.type());
    }

    private void addType(String flag, ValueType type) {
        surface.offers(flag, "type " + type.getClass().getSimpleName().toLowerCase(Locale.ROOT));
        if (type instanceof ValueType.Whole range) {
            surface.needs(flag, "minimum " + range.min()).needs(flag, "maximum " + range.max());
        } else if (type instanceof ValueType.Choice choice) {
            choice.words().forEach(word -> surface.offers(flag, "value " + word));
        }
    }
}
