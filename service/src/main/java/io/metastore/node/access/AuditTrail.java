package io.metastore.node.access;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.log.AuditLog;
import io.metastore.node.runtime.Failures;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes a line to the audit log for each change and for each refusal. Any thread. */
public final class AuditTrail {
    /** Writes nothing. */
    public static final AuditTrail OFF = new AuditTrail(AuditLog.OFF, () -> 0);

    /** What a client gets if it may not do something, or did not prove who it is. */
    private static final Set<EtcdError> REFUSALS =
            Set.of(
                    EtcdError.PERMISSION_DENIED,
                    EtcdError.USER_EMPTY,
                    EtcdError.USER_NOT_FOUND,
                    EtcdError.AUTH_FAILED,
                    EtcdError.INVALID_AUTH_TOKEN,
                    EtcdError.AUTH_OLD_REVISION);

    private final AuditLog log;
    private final LongSupplier wallMillis;

    /** Tells the name of the tenant; null for "default". */
    private final @Nullable Supplier<String> tenant;

    private final boolean administrator;

    public AuditTrail(AuditLog log, LongSupplier wallMillis) {
        this(log, wallMillis, null, false);
    }

    /** The same log for the requests of another tenant. */
    public AuditTrail ofTenant(Supplier<String> name) {
        return new AuditTrail(log, wallMillis, name, false);
    }

    /** The same for users of the tenant "default" who act in this one. */
    AuditTrail ofAdministrator() {
        return new AuditTrail(log, wallMillis, tenant, true);
    }

    private AuditTrail(
            AuditLog log,
            LongSupplier wallMillis,
            @Nullable Supplier<String> tenant,
            boolean administrator) {
        this.tenant = tenant;
        this.administrator = administrator;
        this.log = log;
        this.wallMillis = wallMillis;
    }

    boolean isOn() {
        return log.isOn();
    }

    /**
     * Runs an operation and records it.
     *
     * @param always whether to record it even if it was not refused
     * @return the result of the operation; fails with what the operation throws, too
     */
    <T> CompletionStage<T> record(
            Caller caller,
            Message request,
            boolean always,
            Supplier<CompletionStage<T>> operation) {
        CompletionStage<T> result = Failures.inStage(operation);
        return log.isOn()
                ? result.whenComplete(
                        (response, failure) -> record(caller, request, always, response, failure))
                : result;
    }

    /** Records that a client could not prove who it is. */
    void recordRefusal(Origin origin, String user, Throwable failure) {
        if (log.isOn()) {
            Map<String, Object> line = line(origin, user);
            line.put("request", "Authenticate");
            line.put("outcome", outcome(failure));
            log.write(line);
        }
    }

    private void record(
            Caller caller,
            Message request,
            boolean always,
            @Nullable Object response,
            @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Failures.cause(failure);
        boolean refused = cause instanceof EtcdException e && REFUSALS.contains(e.error());
        if (always || refused) {
            Map<String, Object> line = line(caller.origin(), caller.principal().user());
            line.putAll(AuditedRequest.describe(request));
            line.put("outcome", cause == null ? "ok" : outcome(cause));
            long revision = revision(response);
            if (revision > 0) {
                line.put("revision", revision);
            }
            log.write(line);
        }
    }

    private Map<String, Object> line(Origin origin, String user) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("time", Instant.ofEpochMilli(wallMillis.getAsLong()).toString());
        if (tenant != null) {
            line.put("tenant", tenant.get());
        }
        if (administrator) {
            line.put("administrator", true);
        }
        line.put("user", user);
        line.put("from", origin.address());
        line.put("api", origin.api());
        return line;
    }

    private static String outcome(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof EtcdException e ? e.error().message() : cause.toString();
    }

    /** The revision of the store in the header of a response; 0 if there is none. */
    private static long revision(@Nullable Object response) {
        if (response instanceof Message message) {
            FieldDescriptor header = message.getDescriptorForType().findFieldByName("header");
            if (header != null && message.getField(header) instanceof ResponseHeader known) {
                return known.getRevision();
            }
        }
        return 0;
    }
}
