package io.metastore.tests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member starts at a new address before the cluster has been told. */
@Tag("long")
@OnCluster(members = 3, products = Product.METASTORE, storages = Storage.MIXED)
final class NewAddressIT {
    private static final Pattern COMMAND = Pattern.compile("run: metastore (member update .*)");

    private final Launcher launcher;

    NewAddressIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void it_names_the_command_that_brings_it_back() {
        Cluster cluster = launcher.start();
        Member moved = cluster.followers().get(0);
        moved.stop();
        // As from a template with the machine's address, --initial-cluster stays as it was.
        String url = launcher.freeUrl();
        moved.start("--listen-peer-urls", url, "--initial-advertise-peer-urls", url);

        String command =
                Await.present("a command", Duration.ofSeconds(30), () -> commandInError(moved));
        assertThat(new Http(moved).get("/readyz").body()).contains(moved.peerUrl(), command);
        assertThat(moved.log().sinceMark()).contains(command);
        Tool.METASTORE.run(List.of(command.split(" ", -1)));

        moved.awaitReady();
        cluster.close();
    }

    private static Optional<String> commandInError(Member member) {
        try {
            member.client().reconnect();
            member.client().status();
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            return COMMAND.matcher(e.getMessage())
                    .results()
                    .map(found -> found.group(1))
                    .findFirst();
        }
    }
}
