package io.metastore.app.sources;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.text.ByteSize;

/**
 * A setting with a value from one of the sources.
 *
 * @param setting the setting
 * @param value in canonical form
 * @param origin source of the value, as shown to the user
 */
record GivenSetting(Setting setting, String value, String origin) {

    /**
     * Validates a value.
     *
     * @throws SettingException naming the setting, value, source and allowed values
     */
    static GivenSetting of(Setting setting, String text, String origin) {
        try {
            String plain = setting.name().endsWith("-bytes") ? ByteSize.inBytes(text) : text;
            return new GivenSetting(setting, setting.type().canonical(plain), origin);
        } catch (IllegalArgumentException wrong) {
            throw new SettingException(
                    "%s: bad value \"%s\" (from %s); allowed: %s"
                            .formatted(setting.name(), text, origin, wrong.getMessage()));
        }
    }
}
