package io.metastore.raft.jraft.network;

import io.metastore.disk.DurableFiles;
import io.metastore.raft.Peer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jboss.logging.Logger;

/**
 * Remembers the addresses of members for the next start. When all members have restarted, none can
 * ask another before it knows an address, and the addresses in the log are not yet known to be
 * committed. One line per peer URL: id, port, host, and a word if the member expects TLS. A
 * member's first URL comes last.
 *
 * <p>The file also lists the members that {@code --force-new-cluster} has removed. They do not know
 * that, and would continue with the old cluster. Any thread.
 */
final class PeersFile {
    private static final Logger LOG = Logger.getLogger(PeersFile.class);
    private static final String SECURE = " tls";
    private static final String REMOVED = " removed";
    private static final int ID_CHARACTERS = 2 * Long.BYTES;

    private final Path file;
    private final Executor later;
    private final Map<Long, Peer> known = new HashMap<>();
    private final Set<Long> removed = ConcurrentHashMap.newKeySet();
    private boolean changed;

    /** Is held during a write, and guards the next field. Nobody else waits for the disk. */
    private final Object writing = new Object();

    private boolean retrying;

    /**
     * @param later runs a task after some time, to write the file again after a failure
     */
    PeersFile(Path file, Executor later) {
        this.file = file;
        this.later = later;
    }

    /** The addresses written last; none at the first start. */
    synchronized Collection<Peer> read() {
        try {
            if (Files.exists(file)) {
                known.clear();
                Files.readAllLines(file, StandardCharsets.US_ASCII).forEach(this::decode);
            }
            return List.copyOf(known.values());
        } catch (IOException | RuntimeException e) {
            throw new IllegalStateException(file + " cannot be read", e);
        }
    }

    /** Adds addresses, and returns whether some are new. {@link #write} makes this last. */
    synchronized boolean add(Collection<Peer> peers) {
        boolean someNew = !known.values().containsAll(peers);
        peers.forEach(peer -> known.put(peer.id(), peer));
        changed |= someNew;
        return someNew;
    }

    /** Members that were removed by force. {@link #write} makes this last. */
    synchronized void remove(Collection<Long> memberIds) {
        removed.addAll(memberIds);
        known.keySet().removeAll(memberIds);
    }

    /** Whether a member was removed by force. Never blocks. */
    boolean isRemoved(long memberId) {
        return removed.contains(memberId);
    }

    /**
     * Writes the file durably, or tries again later. The disk may be full, and this member can
     * continue: it needs the file only after a restart.
     */
    void write() {
        synchronized (writing) {
            try {
                DurableFiles.replace(file, takeText().getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                LOG.warnf("cannot write %s and will retry: %s", file, e);
                if (!retrying) {
                    retrying = true;
                    later.execute(this::retry);
                }
            }
        }
    }

    /** Writes the file if addresses have been added since the last time. */
    void writeIfChanged() {
        synchronized (writing) {
            if (hasChanged()) {
                write();
            }
        }
    }

    private synchronized boolean hasChanged() {
        return changed;
    }

    private synchronized String takeText() {
        changed = false;
        StringBuilder text = new StringBuilder();
        known.values().forEach(peer -> text.append(encode(peer)));
        removed.forEach(
                id -> text.append(HexFormat.of().toHexDigits(id)).append(REMOVED).append('\n'));
        return text.toString();
    }

    private void retry() {
        synchronized (writing) {
            retrying = false;
            write();
        }
    }

    private static String encode(Peer peer) {
        var lines = new StringBuilder(line(peer.id(), peer.port(), peer.host(), peer.secure()));
        peer.further()
                .forEach(
                        url ->
                                lines.insert(
                                        0, line(peer.id(), url.port(), url.host(), url.secure())));
        return lines.toString();
    }

    private static String line(long id, int port, String host, boolean secure) {
        return HexFormat.of().toHexDigits(id)
                + " "
                + port
                + " "
                + host
                + (secure ? SECURE : "")
                + "\n";
    }

    private void decode(String line) {
        if (line.startsWith(REMOVED, ID_CHARACTERS)) {
            removed.add(HexFormat.fromHexDigitsToLong(line, 0, ID_CHARACTERS));
        } else {
            Peer peer = peer(line);
            known.merge(
                    peer.id(), peer, (further, first) -> first.withFurther(further.addresses()));
        }
    }

    private static Peer peer(String line) {
        int portStart = line.indexOf(' ') + 1;
        int hostStart = line.indexOf(' ', portStart) + 1;
        boolean secure = line.endsWith(SECURE);
        return new Peer(
                HexFormat.fromHexDigitsToLong(line.substring(0, portStart - 1)),
                line.substring(hostStart, line.length() - (secure ? SECURE.length() : 0)),
                Integer.parseInt(line, portStart, hostStart - 1, 10),
                secure);
    }
}
