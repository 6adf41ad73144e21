package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The position and the files of a snapshot, which a member fetches first. It is the library's
 * message with one more field for the size of each file. Programs that use the library's transfer
 * neither send nor store that field.
 */
record SnapshotListing(SnapshotMeta position, List<File> files) {
    /** A member asks for the listing as if it were a file of this name. */
    static final String NAME = Snapshot.JRAFT_SNAPSHOT_META_FILE;

    /** The size of a file whose sender does not tell it. */
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int SIZE_FIELD = 100;

    /** No part of such a path can lead out of the snapshot. */
    private static final Pattern PATH = Pattern.compile("\\w[\\w.-]*+(/\\w[\\w.-]*+)*+");

    /**
     * @param name the path within the snapshot
     */
    record File(String name, long bytes) {}

    SnapshotListing {
        files = List.copyOf(files);
    }

    static SnapshotListing of(SnapshotReader snapshot) throws IOException {
        List<File> files = new ArrayList<>();
        for (String name : snapshot.listFiles().stream().sorted().toList()) {
            files.add(new File(name, Files.size(Path.of(snapshot.getPath(), name))));
        }
        return new SnapshotListing(snapshot.load(), files);
    }

    static SnapshotListing decode(ByteString bytes) throws InvalidProtocolBufferException {
        LocalSnapshotPbMeta message = LocalSnapshotPbMeta.parseFrom(bytes);
        if (!message.hasMeta()) {
            throw new InvalidProtocolBufferException("the snapshot has no position");
        }
        List<File> files = new ArrayList<>();
        for (LocalSnapshotPbMeta.File file : message.getFilesList()) {
            List<Long> size = file.getUnknownFields().getField(SIZE_FIELD).getVarintList();
            if (!PATH.matcher(file.getName()).matches()) {
                throw new InvalidProtocolBufferException("a file is not within the snapshot");
            }
            files.add(new File(file.getName(), size.isEmpty() ? UNKNOWN : size.get(0)));
        }
        return new SnapshotListing(message.getMeta(), files);
    }

    ByteString encode() {
        var message = LocalSnapshotPbMeta.newBuilder().setMeta(position);
        for (File file : files) {
            var size = UnknownFieldSet.Field.newBuilder().addVarint(file.bytes()).build();
            var unknown = UnknownFieldSet.newBuilder().addField(SIZE_FIELD, size).build();
            message.addFiles(
                    LocalSnapshotPbMeta.File.newBuilder()
                            .setName(file.name())
                            .setMeta(LocalFileMeta.getDefaultInstance())
                            .setUnknownFields(unknown));
        }
        return message.build().toByteString();
    }

    /** The size of all files; 0 if it is not known. */
    long bytes() {
        return files.stream().anyMatch(file -> file.bytes() == UNKNOWN)
                ? 0
                : files.stream().mapToLong(File::bytes).sum();
    }
}
