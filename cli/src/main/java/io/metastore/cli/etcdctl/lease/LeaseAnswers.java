package io.metastore.cli.etcdctl.lease;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseLeasesResponse;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.api.etcdserverpb.LeaseStatus;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Responses about leases. In JSON, the fields of the header are next to the others, because Go's
 * client embeds it. For the same reason, etcdctl prints nothing but the header as protobuf.
 */
final class LeaseAnswers {
    private LeaseAnswers() {}

    private static String json(ResponseHeader header, Map<String, @Nullable Object> more) {
        Map<String, @Nullable Object> fields = GoJson.fields(header);
        fields.putAll(more);
        return GoJson.line(fields);
    }

    private static Map<String, @Nullable Object> ordered(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> fields = new java.util.LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return fields;
    }

    record Granted(LeaseGrantResponse message) implements Answer {
        @Override
        public byte[] protobuf() {
            return message.getHeader().toByteArray();
        }

        @Override
        public void simple(Lines lines) {
            lines.line(
                    "lease %016x granted with TTL(%ds)"
                            .formatted(message.getID(), message.getTTL()));
        }

        @Override
        public void fields(Lines lines) {
            lines.header(message.getHeader());
            lines.leaseField("ID", message.getID());
            lines.field("TTL", message.getTTL());
        }

        @Override
        public String json(boolean hex) {
            return LeaseAnswers.json(
                    message.getHeader(),
                    ordered("ID", message.getID(), "TTL", message.getTTL(), "Error", ""));
        }
    }

    record Renewed(LeaseKeepAliveResponse message) implements Answer {
        @Override
        public byte[] protobuf() {
            return message.getHeader().toByteArray();
        }

        @Override
        public void simple(Lines lines) {
            lines.line(
                    "lease %016x keepalived with TTL(%d)"
                            .formatted(message.getID(), message.getTTL()));
        }

        @Override
        public void fields(Lines lines) {
            lines.header(message.getHeader());
            lines.leaseField("ID", message.getID());
            lines.field("TTL", message.getTTL());
        }

        @Override
        public String json(boolean hex) {
            return LeaseAnswers.json(
                    message.getHeader(), ordered("ID", message.getID(), "TTL", message.getTTL()));
        }
    }

    record TimeToLive(LeaseTimeToLiveResponse message, boolean keys) implements Answer {
        @Override
        public byte[] protobuf() {
            return message.getHeader().toByteArray();
        }

        @Override
        public void simple(Lines lines) {
            if (message.getGrantedTTL() == 0 && message.getTTL() == -1) {
                lines.line("lease %016x already expired".formatted(message.getID()));
                return;
            }
            String attached =
                    message.getKeysList().stream()
                            .map(ByteString::toStringUtf8)
                            .collect(Collectors.joining(" ", ", attached keys([", "])"));
            lines.line(
                    "lease %016x granted with TTL(%ds), remaining(%ds)%s"
                            .formatted(
                                    message.getID(),
                                    message.getGrantedTTL(),
                                    message.getTTL(),
                                    keys ? attached : ""));
        }

        @Override
        public void fields(Lines lines) {
            lines.header(message.getHeader());
            lines.leaseField("ID", message.getID());
            lines.field("TTL", message.getTTL());
            lines.field("GrantedTTL", message.getGrantedTTL());
            message.getKeysList().forEach(key -> lines.quotedField("Key", key));
        }

        @Override
        public String json(boolean hex) {
            return LeaseAnswers.json(
                    message.getHeader(),
                    ordered(
                            "id", message.getID(),
                            "ttl", message.getTTL(),
                            "granted-ttl", message.getGrantedTTL(),
                            "keys", message.getKeysCount() == 0 ? null : message.getKeysList()));
        }
    }

    record Listed(LeaseLeasesResponse message) implements Answer {
        @Override
        public byte[] protobuf() {
            return message.getHeader().toByteArray();
        }

        @Override
        public void simple(Lines lines) {
            lines.line("found %d leases".formatted(message.getLeasesCount()));
            message.getLeasesList().forEach(lease -> lines.line("%016x".formatted(lease.getID())));
        }

        @Override
        public void fields(Lines lines) {
            lines.header(message.getHeader());
            message.getLeasesList().forEach(lease -> lines.leaseField("ID", lease.getID()));
        }

        @Override
        public String json(boolean hex) {
            List<Map<String, Long>> leases =
                    message.getLeasesList().stream()
                            .map(LeaseStatus::getID)
                            .map(id -> Map.of("id", id))
                            .toList();
            return LeaseAnswers.json(message.getHeader(), ordered("leases", leases));
        }
    }

    record Revoked(LeaseRevokeResponse message, long lease) implements Answer {
        @Override
        public byte[] protobuf() {
            throw new CommandFailure(
                    ExitCode.BAD_FEATURE,
                    "marshal unsupported for type *clientv3.LeaseRevokeResponse");
        }

        @Override
        public void simple(Lines lines) {
            lines.line("lease %016x revoked".formatted(lease));
        }

        @Override
        public void fields(Lines lines) {
            lines.header(message.getHeader());
        }
    }
}
