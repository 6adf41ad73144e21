package io.metastore.apply;

import io.metastore.alarm.AlarmStore;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.command.Command;

/**
 * Rejects commands while an alarm is raised. Under CORRUPT, clients cannot change keys or leases.
 * Under NOSPACE, they cannot make changes that need space. Commands that members propose themselves
 * pass, except for a repair while other members are in doubt. The decision depends only on the
 * replicated state, so it is the same on every member.
 */
final class Guards {
    private Guards() {}

    /**
     * @throws io.metastore.api.EtcdException if an alarm forbids the command
     */
    static void check(AlarmStore alarms, Command command) {
        if (alarms.raised().isEmpty()) {
            return;
        }
        if (alarms.isRaised(AlarmType.CORRUPT) && ClientWrites.isOne(command)) {
            throw EtcdError.CORRUPT.exception();
        }
        if (command.hasMemberReplacement()
                && blamesOthers(alarms, command.getMemberReplacement().getId())) {
            throw EtcdError.CORRUPT.exception();
        }
        if (alarms.isRaised(AlarmType.NOSPACE) && needsSpace(command)) {
            throw EtcdError.NO_SPACE.exception();
        }
    }

    /** The alarms of the cluster hold for each tenant, and the members are not its business. */
    static void checkOfTenant(AlarmStore clusterAlarms, Command command) {
        switch (command.getRequestCase()) {
            case CLUSTER_BOOTSTRAP,
                    MEMBER_PUBLICATION,
                    MEMBER_ADDITION,
                    MEMBER_REMOVAL,
                    MEMBER_REPLACEMENT,
                    MEMBER_UPDATE,
                    MEMBER_PROMOTION,
                    MEMBER_SURVIVAL,
                    LEVEL_RAISE,
                    TENANT_CHANGE ->
                    throw EtcdError.NOT_FOR_TENANTS.exception();
            default -> check(clusterAlarms, command);
        }
    }

    private static boolean blamesOthers(AlarmStore alarms, long id) {
        return alarms.raised().stream()
                .anyMatch(
                        alarm ->
                                alarm.getAlarm() == AlarmType.CORRUPT && alarm.getMemberID() != id);
    }

    /** Whether a command changes what a standby gets from its primary. */
    static boolean needsPrimary(Command command) {
        return switch (command.getRequestCase()) {
            case PUT,
                    DELETE_RANGE,
                    TXN,
                    COMPACTION,
                    LEASE_GRANT,
                    LEASE_REVOKE,
                    LEASE_KEEP_ALIVE,
                    LEASE_EXPIRY,
                    INDEX_CHANGE,
                    AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_USER_ADD,
                    AUTH_USER_DELETE,
                    AUTH_USER_CHANGE_PASSWORD,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_USER_REVOKE_ROLE,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_DELETE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_ROLE_REVOKE_PERMISSION ->
                    true;
            default -> false;
        };
    }

    private static boolean needsSpace(Command command) {
        return switch (command.getRequestCase()) {
            case PUT, LEASE_GRANT, IMPORT_PART -> true;
            case TXN -> RequestCosts.txn(command.getTxn()) > 0;
            default -> false;
        };
    }
}
