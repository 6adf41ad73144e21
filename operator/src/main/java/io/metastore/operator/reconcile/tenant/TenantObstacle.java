package io.metastore.operator.reconcile.tenant;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;
import io.metastore.operator.member.MemberCallException;
import io.metastore.operator.reconcile.Finding;
import java.util.Optional;

/**
 * Why a tenant cannot be as specified. Its owner reads the message, so that names no other tenant.
 */
public final class TenantObstacle extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    public TenantObstacle(String reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Does the work, and returns what has stopped it. */
    public static Optional<TenantObstacle> in(Runnable work) {
        try {
            work.run();
            return Optional.empty();
        } catch (TenantObstacle obstacle) {
            return Optional.of(obstacle);
        } catch (MemberCallException e) {
            return Optional.of(of(e));
        } catch (KubernetesClientException | IllegalStateException | IllegalArgumentException e) {
            return Optional.of(new TenantObstacle("Failed", String.valueOf(e.getMessage())));
        }
    }

    /** The server begins a refusal with the name of its field. */
    private static TenantObstacle of(MemberCallException failure) {
        String text = String.valueOf(failure.status().getDescription());
        if (text.startsWith("quota: ") && text.contains("the other tenants")) {
            return new TenantObstacle(
                    "QuotaDoesNotFit",
                    "spec.quota is more than the cluster has left; choose less, or have its quota raised or tenants.overcommit set");
        }
        if (text.startsWith("authorities: ")) {
            return new TenantObstacle(
                    "BadAuthority",
                    failure.status().getCode() == Status.Code.ALREADY_EXISTS
                                    || text.contains(" of the tenant ")
                            ? "spec.authority: another tenant has the same CA, or one in its chain; give each its own"
                            : text.replaceFirst("authorities", "spec.authority"));
        }
        if (text.startsWith("quota: ") || text.startsWith("limits.")) {
            String renamed = text.replace("limits.quotaBytes", "quota");
            return new TenantObstacle(
                    "BadLimit", "spec." + renamed.replace("retentionSeconds", "retention"));
        }
        return text.contains("max-tenants")
                ? new TenantObstacle(
                        "TooManyTenants",
                        "the cluster has no room for another tenant; have its option max-tenants raised")
                : new TenantObstacle("Failed", String.valueOf(failure.getMessage()));
    }

    public Finding as(String type) {
        return Finding.fails(type, reason, String.valueOf(getMessage()));
    }
}
