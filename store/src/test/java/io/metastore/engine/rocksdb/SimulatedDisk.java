package io.metastore.engine.rocksdb;

import io.metastore.engine.values.ValueDisk;
import io.metastore.engine.values.ValueFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Real value files, of which it knows what a loss of power would leave. */
final class SimulatedDisk implements ValueDisk {
    enum Step {
        WRITE,
        SYNC,
        SYNC_NAMES,
        DELETE
    }

    interface Hook {
        /** Returns false if the step should do nothing. */
        boolean before(Step step) throws IOException;
    }

    volatile Hook hook = step -> true;

    /** By the name of a file, which its links share. Files of earlier lives are not in it. */
    private final Map<Path, Long> syncedBytes = new HashMap<>();

    private final Set<Path> syncedNames = new HashSet<>();

    @Override
    public Handle open(Path file) throws IOException {
        synchronized (this) {
            syncedNames.add(file);
        }
        return SYSTEM.open(file);
    }

    @Override
    public synchronized Handle create(Path file) throws IOException {
        syncedBytes.put(file.getFileName(), 0L);
        Handle real = SYSTEM.create(file);
        return new Handle() {
            @Override
            public void read(ByteBuffer target, long position) throws IOException {
                real.read(target, position);
            }

            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                if (hook.before(Step.WRITE)) {
                    real.write(source, position);
                }
            }

            @Override
            public void sync() throws IOException {
                if (hook.before(Step.SYNC)) {
                    synchronized (SimulatedDisk.this) {
                        syncedBytes.put(file.getFileName(), real.size());
                    }
                }
            }

            @Override
            public long size() throws IOException {
                return real.size();
            }

            @Override
            public void close() throws IOException {
                real.close();
            }
        };
    }

    @Override
    public void syncNames(Path directory) throws IOException {
        if (hook.before(Step.SYNC_NAMES)) {
            synchronized (this) {
                syncedNames.addAll(children(directory));
            }
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        if (hook.before(Step.DELETE)) {
            synchronized (this) {
                syncedNames.remove(file);
                Files.delete(file);
            }
        }
    }

    /**
     * Copies a database as a loss of power might leave it. RocksDB must delete no file meanwhile.
     */
    synchronized void cutPower(Path database, Path copy, Random random) throws IOException {
        Files.createDirectories(copy);
        // A flush may end meanwhile. The manifest comes first, so that it names no later table.
        for (Path file : children(database)) {
            if (file.getFileName().toString().startsWith("MANIFEST")) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        for (Path file : children(database)) {
            Path target = copy.resolve(file.getFileName());
            if (file.toString().endsWith(ValueFile.SUFFIX)) {
                if (syncedNames.contains(file) || random.nextInt(4) == 0) {
                    Files.write(target, remains(file, random));
                }
            } else if (!Files.exists(target)) {
                try {
                    Files.copy(file, target);
                } catch (NoSuchFileException e) {
                    // RocksDB had found it obsolete before it was told to delete nothing.
                }
            }
        }
    }

    /** What was synced, and some of the rest as zeros. */
    private byte[] remains(Path file, Random random) throws IOException {
        byte[] all = Files.readAllBytes(file);
        int synced = syncedBytes.getOrDefault(file.getFileName(), (long) all.length).intValue();
        return Arrays.copyOf(Arrays.copyOf(all, synced), random.nextInt(synced, all.length + 1));
    }

    static List<Path> children(Path directory) throws IOException {
        try (var children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }
}
