package io.metastore.apply;

import io.metastore.command.Command;

/**
 * Recognizes the commands with which clients change keys or leases. Everything else, such as
 * renewals of leases, keeps the cluster alive and is accepted even when writes are rejected.
 */
public final class ClientWrites {
    private ClientWrites() {}

    public static boolean isOne(Command command) {
        return switch (command.getRequestCase()) {
            case PUT, DELETE_RANGE, TXN, COMPACTION, LEASE_GRANT, LEASE_REVOKE, IMPORT_PART -> true;
            default -> false;
        };
    }
}
