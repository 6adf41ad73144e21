package io.metastore.cli.command;

import com.google.common.base.CaseFormat;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.cli.tool.connection.Connection;

/** Explains failed requests in the words of etcdctl. */
public final class RpcErrors {
    private static final String OF_ETCD = "etcdserver: ";

    private RpcErrors() {}

    public static String message(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        // The library describes its own handlers below.
        String description = String.valueOf(status.getDescription()).lines().findFirst().orElse("");
        if (description.startsWith(OF_ETCD)) {
            return description;
        }
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                ? "context deadline exceeded"
                : "rpc error: code = %s desc = %s".formatted(goName(status.getCode()), description);
    }

    /** Whether a member has responded with an error of etcd, or one of its own. */
    static boolean isOfMember(StatusRuntimeException failure) {
        return message(failure).startsWith(OF_ETCD)
                || String.valueOf(failure.getStatus().getDescription())
                        .startsWith(Connection.NOT_SERVING);
    }

    /** Go writes {@code NotFound} for {@code NOT_FOUND}. */
    private static String goName(Status.Code code) {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, code.name());
    }
}
