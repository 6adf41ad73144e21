package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.auth.AuthState;
import io.metastore.command.Command;
import io.metastore.command.TenantRecord;
import io.metastore.node.auth.Authentication;
import io.metastore.node.state.Stores;
import io.metastore.sharing.Budget;
import io.metastore.tenant.TenantRules;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the users and roles of one tenant. Every member keeps all of them on its heap. Any thread.
 */
final class UserLimits {
    /** The deletion of a role takes the apply thread time for all users. */
    private static final int USERS_MAX = 10_000;

    private static final int USER_BYTES_MAX = 256 << 10;
    private static final int FEW_USERS_BYTES = 32 << 10;

    private final Stores stores;
    private final TenantUse tenants;
    private final long memoryBytesMax;
    private final int ownHashCost;

    /**
     * @param memoryBytesMax for "default". All other tenants together get as much, and each a
     *     quarter of that
     * @param ownHashCost that of the hashes which this member makes
     */
    UserLimits(Stores stores, TenantUse tenants, long memoryBytesMax, int ownHashCost) {
        this.stores = stores;
        this.tenants = tenants;
        this.memoryBytesMax = memoryBytesMax;
        this.ownHashCost = ownHashCost;
    }

    /** A usual password can always be changed, and a few users can always be added. */
    boolean fitsInMemory(Command command, ResidentMemory resident) {
        if (!takesMemory(command)) {
            return true;
        }
        long bytes = stores.auth().state().memoryBytes() + command.getSerializedSize();
        if (bytes <= FEW_USERS_BYTES) {
            return true;
        }
        if (!resident.hasRoom()) {
            return false;
        }
        return stores.state().isDefault()
                ? bytes <= memoryBytesMax
                : bytes <= shareBytes() && bytesOfAllShares() <= memoryBytesMax;
    }

    private static boolean takesMemory(Command command) {
        return switch (command.getRequestCase()) {
            case AUTH_USER_ADD, AUTH_ROLE_ADD, AUTH_USER_GRANT_ROLE, AUTH_ROLE_GRANT_PERMISSION ->
                    true;
            case AUTH_USER_CHANGE_PASSWORD ->
                    command.getAuthUserChangePassword().getHashedPassword().length()
                            >= AuthState.ENTRY_BYTES;
            default -> false;
        };
    }

    private long shareBytes() {
        return memoryBytesMax / Budget.SHARES;
    }

    /**
     * A restore or a move can bring more than a share. The excess stops its own tenant, and takes
     * nothing from the others.
     */
    private long bytesOfAllShares() {
        return stores.tenants().register().all().stream()
                .filter(other -> !TenantRules.isCopy(other))
                .mapToLong(other -> Math.min(shareBytes(), tenants.usersBytes(other.getNumber())))
                .sum();
    }

    /**
     * The further limits of a tenant besides "default". Returns null if the command is within them.
     */
    @Nullable EtcdError refusal(Command command, TenantRecord tenant) {
        AuthState users = stores.auth().state();
        return switch (command.getRequestCase()) {
            // Its root would lock all its clients out.
            case AUTH_DISABLE ->
                    TenantRules.isLocked(tenant, false) && !command.getAuthor().getMember()
                            ? EtcdError.TENANT_LOCKED
                            : null;
            case AUTH_USER_ADD, AUTH_ROLE_ADD ->
                    users.size() >= USERS_MAX
                            ? EtcdError.TENANT_USERS
                            : ofGrowth(command, tenant, null);
            case AUTH_USER_GRANT_ROLE ->
                    ofGrowth(command, tenant, users.user(command.getAuthUserGrantRole().getUser()));
            case AUTH_ROLE_GRANT_PERMISSION ->
                    ofGrowth(
                            command,
                            tenant,
                            users.role(command.getAuthRoleGrantPermission().getName()));
            case AUTH_USER_CHANGE_PASSWORD ->
                    Authentication.isTooCostly(
                                            command.getAuthUserChangePassword().getHashedPassword(),
                                            ownHashCost)
                                    || command.getSerializedSize() > USER_BYTES_MAX
                            ? EtcdError.TENANT_USERS
                            : null;
            // Its user only has to sign in again at another member.
            case AUTH_TOKEN_USE -> ofGrowth(command, tenant, null);
            default -> null;
        };
    }

    /** Unlike in etcd, users and roles count for the quota. */
    private @Nullable EtcdError ofGrowth(
            Command command, TenantRecord tenant, @Nullable Message row) {
        if (command.getSerializedSize() + (row == null ? 0 : row.getSerializedSize())
                > USER_BYTES_MAX) {
            return EtcdError.TENANT_USERS;
        }
        return stores.engine().sizeBytes() > tenant.getLimits().getQuotaBytes()
                ? EtcdError.NO_SPACE
                : null;
    }
}
