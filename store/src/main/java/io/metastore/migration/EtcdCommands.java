package io.metastore.migration;

import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.command.Author;
import io.metastore.command.Command;
import io.metastore.migration.format.EtcdRequest;
import io.metastore.migration.format.RequestAuthor;
import org.jspecify.annotations.Nullable;

/** Translates requests in etcd's log to commands. */
final class EtcdCommands {
    /** etcd's minimum TTL with the default election timeout. */
    private static final long LEASE_SECONDS_MIN = 2;

    private EtcdCommands() {}

    /** Returns null if there is no such command. */
    static @Nullable Command of(EtcdRequest request) {
        Command.Builder command = Command.newBuilder().setAuthor(author(request.getHeader()));
        if (request.hasPut()) {
            command.setPut(request.getPut());
        } else if (request.hasDeleteRange()) {
            command.setDeleteRange(request.getDeleteRange());
        } else if (request.hasTxn()) {
            command.setTxn(request.getTxn());
        } else if (request.hasCompaction()) {
            command.setCompaction(request.getCompaction());
        } else if (request.hasLeaseGrant()) {
            LeaseGrantRequest grant = request.getLeaseGrant();
            command.setLeaseGrant(
                    grant.toBuilder().setTTL(Math.max(grant.getTTL(), LEASE_SECONDS_MIN)));
        } else if (request.hasLeaseRevoke()) {
            command.setLeaseRevoke(request.getLeaseRevoke());
        } else if (request.hasAlarm()) {
            command.setAlarm(request.getAlarm());
        } else if (!setUserChange(command, request) && !setRoleChange(command, request)) {
            return null;
        }
        return command.build();
    }

    private static boolean setUserChange(Command.Builder command, EtcdRequest request) {
        if (request.hasAuthEnable()) {
            command.setAuthEnable(request.getAuthEnable());
        } else if (request.hasAuthDisable()) {
            command.setAuthDisable(request.getAuthDisable());
        } else if (request.hasAuthUserAdd()) {
            var addition = request.getAuthUserAdd();
            requireHash(addition.getPassword(), addition.getHashedPassword());
            command.setAuthUserAdd(addition);
        } else if (request.hasAuthUserDelete()) {
            command.setAuthUserDelete(request.getAuthUserDelete());
        } else if (request.hasAuthUserChangePassword()) {
            var change = request.getAuthUserChangePassword();
            requireHash(change.getPassword(), change.getHashedPassword());
            command.setAuthUserChangePassword(change);
        } else if (request.hasAuthUserGrantRole()) {
            command.setAuthUserGrantRole(request.getAuthUserGrantRole());
        } else if (request.hasAuthUserRevokeRole()) {
            command.setAuthUserRevokeRole(request.getAuthUserRevokeRole());
        } else {
            return false;
        }
        return true;
    }

    private static boolean setRoleChange(Command.Builder command, EtcdRequest request) {
        if (request.hasAuthRoleAdd()) {
            command.setAuthRoleAdd(request.getAuthRoleAdd());
        } else if (request.hasAuthRoleDelete()) {
            command.setAuthRoleDelete(request.getAuthRoleDelete());
        } else if (request.hasAuthRoleGrantPermission()) {
            command.setAuthRoleGrantPermission(request.getAuthRoleGrantPermission());
        } else if (request.hasAuthRoleRevokePermission()) {
            command.setAuthRoleRevokePermission(request.getAuthRoleRevokePermission());
        } else {
            return false;
        }
        return true;
    }

    private static Author author(RequestAuthor author) {
        return Author.newBuilder()
                .setUser(author.getUsername())
                .setAuthRevision(author.getAuthRevision())
                .build();
    }

    private static void requireHash(String password, String hash) {
        if (hash.isEmpty() && !password.isEmpty()) {
            throw new MigrationException(
                    "the log contains a password change in the format of etcd 3.4 and older, which"
                            + " every member hashes differently. Start that etcd again and stop it"
                            + " cleanly, or take a snapshot of it.");
        }
    }
}
