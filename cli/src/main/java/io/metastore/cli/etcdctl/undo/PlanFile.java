package io.metastore.cli.etcdctl.undo;

import io.metastore.api.mvccpb.Event;
import io.metastore.disk.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Keeps the changes of a plan, so that no compaction can take them away. Only its owner can read
 * the file. It loses its name before it gets any data, so not even a kill leaves that behind. One
 * thread.
 */
final class PlanFile implements AutoCloseable {
    private final FileChannel file;

    PlanFile(Path directory) throws IOException {
        Path path = Files.createTempFile(PrivateFiles.createDirectory(directory), "undo-", "");
        file =
                FileChannel.open(
                        path,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns where it is. The present value is not kept. */
    long add(Difference change) throws IOException {
        var both = Event.newBuilder();
        change.before().ifPresent(both::setPrevKv);
        change.after().ifPresent(now -> both.setKv(now.toBuilder().clearValue()));
        long place = file.size();
        both.build().writeDelimitedTo(Channels.newOutputStream(file.position(place)));
        return place;
    }

    Difference read(long place) throws IOException {
        Event both = Event.parseDelimitedFrom(Channels.newInputStream(file.position(place)));
        return new Difference(
                Optional.of(both.getPrevKv()).filter(old -> both.hasPrevKv()),
                Optional.of(both.getKv()).filter(now -> both.hasKv()));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
