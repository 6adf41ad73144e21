package io.metastore.apply;

import io.metastore.auth.AuthState;
import io.metastore.auth.PermissionCheck;
import io.metastore.command.Command;
import io.metastore.engine.View;
import io.metastore.lease.LeaseRows;

/**
 * Checks the permissions of a command's author again when the command is applied, because users and
 * roles may have changed since it was proposed. As in etcd, this concerns keys, leases and users;
 * all else is only checked before it is proposed.
 */
final class CommandPermissions {
    private CommandPermissions() {}

    /**
     * @throws io.metastore.api.EtcdException if authentication is on and the author lacks a
     *     permission
     */
    static void check(AuthState state, Command command, View view) {
        if (!state.isEnabled()) {
            return;
        }
        PermissionCheck access =
                new PermissionCheck(
                        state,
                        command.getAuthor(),
                        (lease, from) -> LeaseRows.attachedKey(view, lease, from));
        switch (command.getRequestCase()) {
            case PUT -> access.put(command.getPut());
            case DELETE_RANGE -> access.deleteRange(command.getDeleteRange());
            case TXN -> access.txn(command.getTxn());
            case LEASE_REVOKE -> access.writeLease(command.getLeaseRevoke().getID());
            case AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_USER_ADD,
                    AUTH_USER_DELETE,
                    AUTH_USER_CHANGE_PASSWORD,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_USER_REVOKE_ROLE,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_DELETE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_ROLE_REVOKE_PERMISSION,
                    INDEX_CHANGE,
                    TENANT_CHANGE ->
                    access.root();
            default -> {}
        }
    }
}
