package io.metastore.cli.tool.standby;

import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.MemberDialer;
import io.metastore.copy.ClusterClient;
import io.metastore.text.ExplainedFailure;
import java.util.List;

/**
 * Whether the clients of an etcd can go on at its standby, with the settings that they have. Those
 * of {@code --from} stand for theirs.
 *
 * @param text for the user, in whole lines
 */
record ClientAccess(boolean works, String text) {
    static ClientAccess of(Sites sites) {
        String authentication = authentication(sites.source());
        if (sites.isIntoTenant()) {
            return new ClientAccess(
                    true, "The clients' access to the tenant was not tried.\n" + authentication);
        }
        try {
            tryEachMember(sites);
            return new ClientAccess(
                    true,
                    "The target accepts a client with the settings of --from.\n" + authentication);
        } catch (ExplainedFailure e) {
            return new ClientAccess(
                    false,
                    """
                    A client with the settings of --from cannot use the target: %s
                    If that member runs, it needs the clients' CA (metastore init --client-ca), or they need new settings before you switch.
                    %s"""
                            .formatted(e.getMessage(), authentication));
        }
    }

    private static void tryEachMember(Sites sites) {
        var read = ClusterClient.CURRENT.toBuilder().setSerializable(true).build();
        for (var endpoint : sites.to().endpoints()) {
            var dialer = new MemberDialer(List.of(sites.from().at(List.of(endpoint))), "--from-");
            try (ClusterClient member = Members.site(dialer).acceptingStandby()) {
                var _ = member.call(KVGrpc.getRangeMethod(), read);
            }
        }
    }

    /** A standby has the users of its source, whatever it had before. */
    private static String authentication(ClusterClient source) {
        var status =
                source.call(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
        return status.getEnabled()
                ? "Authentication will be on, with etcd's users and roles in place of the target's.\n"
                : "Authentication will be off, as in etcd: each client that can connect may read and change everything.\n";
    }
}
