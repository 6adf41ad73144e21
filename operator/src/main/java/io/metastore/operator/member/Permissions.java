package io.metastore.operator.member;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;
import io.metastore.api.authpb.Permission;
import io.metastore.operator.api.PermissionSpec;
import io.metastore.operator.api.RoleSpec;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Converts the permissions of a specification to those of etcd's API. */
final class Permissions {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});

    private Permissions() {}

    static Set<Permission> of(RoleSpec role) {
        Set<Permission> permissions = new LinkedHashSet<>();
        role.permissionsOrEmpty().forEach(permission -> permissions.add(of(permission)));
        return permissions;
    }

    private static Permission of(PermissionSpec spec) {
        var type = Permission.Type.valueOf(String.valueOf(spec.access()).toUpperCase(Locale.ROOT));
        var permission = Permission.newBuilder().setPermType(type);
        if (spec.key() != null) {
            return permission.setKey(ByteString.copyFromUtf8(spec.key())).build();
        }
        ByteString prefix = ByteString.copyFromUtf8(String.valueOf(spec.prefix()));
        return prefix.isEmpty()
                ? permission.setKey(ZERO).setRangeEnd(ZERO).build()
                : permission.setKey(prefix).setRangeEnd(RangeEnds.ofPrefix(prefix)).build();
    }

    /** Identifies the keys of a permission: a role has one permission for each range. */
    static ByteString range(Permission permission) {
        return permission.getKey().concat(ZERO).concat(permission.getRangeEnd());
    }

    static String text(Permission permission) {
        String type = permission.getPermType().name().toLowerCase(Locale.ROOT);
        String key = permission.getKey().toStringUtf8();
        if (permission.getRangeEnd().isEmpty()) {
            return "%s %s".formatted(type, key);
        }
        return permission.getKey().equals(ZERO) ? type + " *" : "%s %s*".formatted(type, key);
    }
}
