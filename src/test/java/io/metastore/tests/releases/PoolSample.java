package io.metastore.tests.releases;

import io.metastore.tests.cluster.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file of a pool, and what a program makes of it. Nothing connects to its addresses. */
final class PoolSample {
    /** Has every key, and both forms of a list. */
    static final String FILE =
            """
            clusters:
              a:
                endpoints: [https://127.0.0.1:12379, https://127.0.0.1:22379]
                health: [http://127.0.0.1:12381, http://127.0.0.1:22381]
              b:
                endpoints: https://127.0.0.1:32379,https://127.0.0.1:42379
                health: http://127.0.0.1:32381,http://127.0.0.1:42381
            haproxy:
              bind: 127.0.0.1:2379
              map: tenants.map
              socket: admin.sock
              proxy-protocol: true
            address: 127.0.0.1:2379
            address-command: exit 0
            """;

    private PoolSample() {}

    /** A line without what no file can set, and without a check's address that is the default. */
    static String meaning(String line) {
        return line.replace(" expose-fd listeners", "")
                .replaceFirst("( (\\S+):\\d+) addr \\2 ", "$1 ");
    }

    /** The lines of HAProxy's configuration that have values of the recorded file. */
    static List<String> read(Tool program, Recording recording, Path scratch) throws IOException {
        Path file = Files.copy(recording.pool(), scratch.resolve("pool.yaml"));
        return program.run(List.of("pool", "haproxy", file.toString()))
                .replace(file.toAbsolutePath().normalize().getParent() + "/", "")
                .lines()
                .map(line -> line.strip().replaceFirst("default-server .* (?=send-proxy)", ""))
                .map(PoolSample::meaning)
                .filter(
                        line ->
                                line.matches(
                                        "(stats|bind|use_backend|backend|server|send-proxy).*"))
                .toList();
    }
}
