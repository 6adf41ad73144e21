package io.metastore.operator.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.operator.plan.Refusal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out why a member takes no writes, without trying one. Blocks. Any thread. */
final class Refusals {
    private static final int WAIT_MILLIS_MAX = 2_000;

    /** Full disks raise no alarm, so only this metric tells of them. */
    private static final Pattern DISKS_FULL =
            Pattern.compile("metastore_disk_cluster_level [12](\\.0)?");

    private Refusals() {}

    /** Only the leader is asked for its metrics, which cover the disks of all voters. */
    static Refusal of(StatusResponse status, URI metrics) {
        if (hasError(status, "alarm:NOSPACE")) {
            return Refusal.NoSpace;
        }
        boolean leads =
                status.getLeader() != 0 && status.getLeader() == status.getHeader().getMemberId();
        if (leads && areDisksFull(metrics)) {
            return Refusal.DisksFull;
        }
        return troubles(status).stream().anyMatch(trouble -> trouble.cause() == TroubleCause.COMMIT)
                ? Refusal.WritesStuck
                : Refusal.None;
    }

    /** What the member says about itself. Alarms concern the whole cluster, and are left out. */
    static List<MemberTrouble> troubles(StatusResponse status) {
        return status.getErrorsList().stream()
                .flatMap(error -> MemberTrouble.parse(error).stream())
                .toList();
    }

    private static boolean hasError(StatusResponse status, String part) {
        return status.getErrorsList().stream().anyMatch(error -> error.contains(part));
    }

    /** Java's client of HTTP would try only the first address of the name. */
    private static boolean areDisksFull(URI metrics) {
        try {
            return Arrays.stream(InetAddress.getAllByName(metrics.getHost()))
                    .flatMap(address -> areDisksFull(metrics, address).stream())
                    .findFirst()
                    .orElse(false);
        } catch (UnknownHostException gone) {
            return false;
        }
    }

    /** Empty if the address does not respond. */
    private static Optional<Boolean> areDisksFull(URI metrics, InetAddress address) {
        try {
            var url =
                    new URI(
                            "http",
                            null,
                            address.getHostAddress(),
                            metrics.getPort(),
                            metrics.getPath(),
                            null,
                            null);
            var request = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
            request.setInstanceFollowRedirects(false);
            request.setConnectTimeout(WAIT_MILLIS_MAX);
            request.setReadTimeout(WAIT_MILLIS_MAX);
            try (var page =
                    new BufferedReader(new InputStreamReader(request.getInputStream(), UTF_8))) {
                return Optional.of(page.lines().anyMatch(DISKS_FULL.asMatchPredicate()));
            }
        } catch (IOException | UncheckedIOException | URISyntaxException silent) {
            return Optional.empty();
        }
    }
}
