package io.metastore.cli.command;

import io.metastore.address.PeerAddress;
import io.metastore.address.SrvRecords;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import java.util.List;

/** Finds the members by the SRV records of a domain, as etcd's clients do. */
public final class Discovery {
    private Discovery() {}

    /**
     * Replaces {@code --discovery-srv} by {@code --endpoints} with the members that DNS names. A
     * command can then choose one of them, or another cluster.
     */
    public static Arguments resolved(Arguments arguments) {
        String domain = arguments.text("discovery-srv");
        if (domain.isEmpty()) {
            return arguments;
        }
        var records = new SrvRecords(domain, arguments.text("discovery-srv-name"));
        records.lookUp("etcd-client", true);
        if (arguments.isOn("insecure-discovery")) {
            records.lookUp("etcd-client", false);
        }
        List<String> found = records.found().stream().map(PeerAddress::toString).toList();
        if (found.isEmpty()) {
            throw new CommandFailure(records.problems());
        }
        return arguments.with("endpoints", String.join(",", found)).with("discovery-srv", "");
    }
}
