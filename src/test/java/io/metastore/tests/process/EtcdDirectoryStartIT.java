package io.metastore.tests.process;

import static io.metastore.tests.client.Requests.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that starts with an etcd data directory prints the command that converts it. */
@OnCluster(members = 1, products = Product.METASTORE, storages = Storage.MEMORY)
@Tag("real-time")
final class EtcdDirectoryStartIT {
    /** Created by a real etcd; see the notes next to the file. */
    private static final Path FIXTURES =
            Path.of(
                    System.getProperty("basedir", "."),
                    "../../store/src/fixtures/resources/io/metastore/migration");

    private final Launcher launcher;

    EtcdDirectoryStartIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void the_command_that_is_printed_makes_the_directory_to_start_with() throws IOException {
        Cluster cluster = launcher.prepare();
        Member member = cluster.member(0);
        Path data = member.dataDir();
        unzip("etcd-3.6-killed.db.gz", data.resolve("member/snap/db"));
        unzip(
                "etcd-3.6-killed.wal.gz",
                data.resolve("member/wal/0000000000000000-0000000000000000.wal"));

        member.start();
        assertThat(member.awaitExit()).as("exit code").isNotZero();
        try (var files = Files.list(data.resolve("member"))) {
            assertThat(files).as("files of etcd, and no others").hasSize(2);
        }

        Tool.METASTORE.run(printedCommand(member));
        Files.move(data, data.resolveSibling("etcd-before"));
        Files.move(data.resolveSibling(data.getFileName() + ".metastore"), data);
        cluster.start();
        assertThat(cluster.client().kv().range(get("last")).getKvs(0).getValue().toStringUtf8())
                .isEqualTo("acknowledged");
    }

    /** The arguments after the program name. They contain no quotes here. */
    private static List<String> printedCommand(Member member) {
        String command =
                member.log()
                        .sinceMark()
                        .lines()
                        .filter(line -> line.startsWith("  metastore snapshot restore "))
                        .findFirst()
                        .orElseThrow();
        List<String> words = Arrays.asList((command + " --disable-auth").trim().split(" "));
        return words.subList(1, words.size());
    }

    private static void unzip(String name, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (InputStream zipped =
                new GZIPInputStream(Files.newInputStream(FIXTURES.resolve(name)))) {
            Files.copy(zipped, file);
        }
    }
}
