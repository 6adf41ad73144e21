package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.level.ThisProgram;
import io.metastore.log.LogLine;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The first log line of a server: its name, data directory and addresses. */
final class StartLine {
    private StartLine() {}

    static LogLine of(NodeConfig node) {
        String name = node.member().name();
        String directory = node.member().dataDirectory().toAbsolutePath().normalize().toString();
        String storage = node.member().storage().name().toLowerCase(Locale.ROOT);
        List<URI> clients = node.urls().listenClientOrHttp();
        List<URI> peers = node.urls().listenPeer();
        String text = "%s is starting: MetaStore %s, data in %s (%s), clients on %s, peers on %s";
        String version = ThisProgram.version();
        return LogLine.info(
                        text.formatted(
                                name, version, directory, storage, text(clients), text(peers)))
                .fact("name", name)
                .fact("version", version)
                .fact("data-dir", directory)
                .fact("storage", storage)
                .fact("listen-client-urls", clients)
                .fact("listen-peer-urls", peers);
    }

    private static String text(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(", "));
    }
}
