package io.metastore.cli.etcdctl.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.AuthRoleListResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoQuote;
import io.metastore.cli.output.Lines;
import java.util.stream.Collectors;

/** The names of all roles. */
record RoleListAnswer(AuthRoleListResponse message) implements Answer {
    @Override
    public void simple(Lines lines) {
        message.getRolesList().forEach(lines::line);
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        lines.line(
                message.getRolesList().stream()
                        .map(role -> " " + GoQuote.of(ByteString.copyFromUtf8(role)))
                        .collect(Collectors.joining("", "\"Roles\" :", "")));
    }
}
