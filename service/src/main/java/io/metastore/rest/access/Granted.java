package io.metastore.rest.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Permission;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a role permits. Bytes that are not valid UTF-8 are in the field with the suffix 64. Without
 * an end, it is for one key; an end of one zero byte means all keys from the first one on.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Granted(
        String type,
        @Nullable String key,
        @Nullable String key64,
        @Nullable String end,
        @Nullable String end64) {
    public static List<Granted> of(List<Permission> permissions) {
        return permissions.stream().map(Granted::of).toList();
    }

    private static Granted of(Permission permission) {
        ByteString key = permission.getKey();
        ByteString end = permission.getRangeEnd();
        String type = permission.getPermType().name().toLowerCase(Locale.ROOT);
        return new Granted(
                type, text(key), base64(key), end.isEmpty() ? null : text(end), base64(end));
    }

    private static @Nullable String text(ByteString bytes) {
        return bytes.isValidUtf8() ? bytes.toStringUtf8() : null;
    }

    private static @Nullable String base64(ByteString bytes) {
        return bytes.isValidUtf8() ? null : Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
