package io.metastore.cli.etcdctl.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthRoleGetResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.Lines;

/** The permissions of a role. */
record RoleAnswer(String role, AuthRoleGetResponse message) implements Answer {
    private static final ByteString OPEN = ByteString.copyFrom(new byte[1]);

    @Override
    public void simple(Lines lines) {
        lines.line("Role " + role);
        lines.line("KV Read:");
        permissions(lines, Permission.Type.WRITE);
        lines.line("KV Write:");
        permissions(lines, Permission.Type.READ);
    }

    /** Lists the permissions that are not only of the other type. */
    private void permissions(Lines lines, Permission.Type other) {
        if (role.equals("root") && message.getPermCount() == 0) {
            lines.indented(ByteString.copyFromUtf8("[, <open ended>"));
        }
        message.getPermList().stream()
                .filter(permission -> permission.getPermType() != other)
                .forEach(permission -> lines.indented(range(permission)));
    }

    private static ByteString range(Permission permission) {
        ByteString key = permission.getKey();
        ByteString end = permission.getRangeEnd();

        if (end.isEmpty()) {
            return key;
        }
        ByteString shown =
                ByteString.copyFromUtf8("[")
                        .concat(key)
                        .concat(ByteString.copyFromUtf8(", "))
                        .concat(
                                end.equals(OPEN)
                                        ? ByteString.copyFromUtf8("<open ended>")
                                        : end.concat(ByteString.copyFromUtf8(")")));
        boolean isPrefix = !key.isEmpty() && RangeEnds.ofPrefix(key).equals(end);
        return isPrefix
                ? shown.concat(ByteString.copyFromUtf8(" (prefix "))
                        .concat(key)
                        .concat(ByteString.copyFromUtf8(")"))
                : shown;
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        for (Permission permission : message.getPermList()) {
            // etcdctl prints two spaces here.
            lines.field("PermType", " " + permission.getPermType());
            lines.quotedField("Key", permission.getKey());
            lines.quotedField("RangeEnd", permission.getRangeEnd());
        }
    }
}
