package io.metastore.continuous;

import io.metastore.feed.AccessVersion;
import io.metastore.feed.Base;
import io.metastore.feed.Changes;
import io.metastore.feed.Mark;
import io.metastore.feed.Position;
import io.metastore.feed.SegmentHeader;
import io.metastore.feed.SegmentHeaderOrBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Cuts the feed into segments, and the segments into chapters. Used by one thread. */
public final class SegmentWriter {
    /** A longer time without a mark ends a chapter, so that it is listed as a gap. */
    static final long PAUSE_MILLIS_MAX = 10_000;

    /** Before compression. A revision is never divided, so a segment can be larger. */
    private static final int SEGMENT_BYTES = 4 * 1024 * 1024;

    private static final int BUFFER_BYTES = 64 * 1024;

    /** Receives the finished segments, in order. */
    @FunctionalInterface
    public interface Target {
        void accept(SegmentHeader header, byte[] file) throws IOException;
    }

    private final Location location;
    private final Target target;

    /** The header of the open segment while it is empty. */
    private SegmentHeader empty;

    private SegmentHeader.Builder header;
    private ByteArrayOutputStream compressed = new ByteArrayOutputStream();

    /**
     * What is not compressed yet. A compressor takes 300 KB, so a small segment gets one only when
     * it is sealed.
     */
    private ByteArrayOutputStream plain = new ByteArrayOutputStream();

    private @Nullable OutputStream body;
    private long bodyBytes;
    private boolean partial;
    private long dueMillis;
    private @Nullable Base nextBase;
    private long clusterTimeline;

    /** Continues after the newest segment, or with a gap if that one is damaged. */
    public SegmentWriter(Location location, Catalog catalog, Duration interval, Target target) {
        this.location = location;
        this.target = target;
        Segment head = catalog.head();
        header = head.header().toBuilder().setNumber(catalog.lastNumber() + 1);
        clusterTimeline = header.getClusterTimeline();
        header.setPreviousSha256(head.sha256()).setIntervalMillis(interval.toMillis());
        if (header.getTimeline() == 0 || head.header().getNumber() != catalog.lastNumber()) {
            beginRun(header.getTimeline() == 0);
        } else if (!catalog.isRestorable(head.header())) {
            // Only a new base makes the following segments useful.
            header.clearBase().clearFirstMark().setChapter(header.getNumber());
        }
        empty = header.build();
    }

    /** The header that the open segment would get now. */
    public SegmentHeaderOrBuilder state() {
        return header;
    }

    /**
     * Adds the next step of the feed.
     *
     * @param position that of the reader after this step
     */
    public void add(Changes changes, Position position) throws IOException {
        add(changes, position, header.getAccess(), header.getUsersUntilMillis());
    }

    /**
     * Adds a mark.
     *
     * @param access the version of the users that the feed has with it
     * @param usersUntilMillis 0 if they are those of the cluster; otherwise a time when they were
     */
    public void add(Changes changes, Position position, AccessVersion access, long usersUntilMillis)
            throws IOException {
        usersUntil(usersUntilMillis);
        Changes step = changes.getTimeMillis() == 0 ? changes : mark(changes);
        write(step);
        if (access.getRevision() != 0) {
            header.setAccess(access);
        }
        header.setPosition(position)
                .setHighestRevision(Math.max(header.getHighestRevision(), step.getRevision()));
        // Not the time of the stored mark, which stands still after the clock was set back.
        long now = changes.getTimeMillis();
        long interval = header.getIntervalMillis();
        if (now > dueMillis || (now > 0 && now < dueMillis - interval)) {
            // Marks do not come exactly on time.
            dueMillis = now + interval - Math.min(interval, 1000) / 2;
            seal();
        } else if (bodyBytes >= SEGMENT_BYTES && !partial) {
            seal();
        }
    }

    private void write(Changes step) throws IOException {
        step.writeDelimitedTo(plain);
        bodyBytes += step.getSerializedSize();
        partial = step.getPartial();
        if (plain.size() >= BUFFER_BYTES) {
            var _ = compress();
        }
    }

    private OutputStream compress() throws IOException {
        body = body == null ? new FastGzip(compressed) : body;
        plain.writeTo(body);
        plain.reset();
        return body;
    }

    /**
     * Repeats the last mark with a later time, up to which nothing has happened. That is no gap.
     */
    public void addIdle(Changes mark) throws IOException {
        if (header.hasFirstMark()
                && mark.getTimeMillis() > header.getLastMark().getTimeMillis()
                && mark.getRevision() == header.getPosition().getRevision()) {
            write(mark);
            header.getLastMarkBuilder().setTimeMillis(mark.getTimeMillis());
        }
    }

    /** Whether all that was added is in finished segments. */
    public boolean isSealed() {
        return body == null && plain.size() == 0;
    }

    /** What follows has the users of that time; for 0, those of the cluster. Between revisions. */
    public void usersUntil(long millis) throws IOException {
        if (millis != header.getUsersUntilMillis()) {
            seal();
            header.setUsersUntilMillis(millis);
        }
    }

    private Changes mark(Changes changes) throws IOException {
        long last = header.getLastMark().getTimeMillis();
        // Times stand still after a small step back. After a large one, the last time may be far in
        // the future, so they begin again.
        boolean setBack = last - changes.getTimeMillis() > PAUSE_MILLIS_MAX;
        long time = setBack ? changes.getTimeMillis() : Math.max(changes.getTimeMillis(), last + 1);
        boolean based = nextBase != null && nextBase.getRevision() <= changes.getRevision();
        if (based
                || setBack
                || time - last > PAUSE_MILLIS_MAX
                || clusterTimeline != header.getClusterTimeline()) {
            seal();
            header.setChapter(header.getNumber())
                    .clearFirstMark()
                    .setClusterTimeline(clusterTimeline);
        }
        if (based) {
            header.setBase(Objects.requireNonNull(nextBase));
            nextBase = null;
        }
        header.setLastMark(
                Mark.newBuilder().setRevision(changes.getRevision()).setTimeMillis(time));
        if (!header.hasFirstMark()) {
            header.setFirstMark(header.getLastMark());
            dueMillis = 0;
        }
        return changes.toBuilder().setTimeMillis(time).build();
    }

    /** Begins a chapter with this base, at the next mark that has reached its revision. */
    public void useBase(Base base) {
        nextBase = base;
    }

    /** For a tenant: the next marks belong to this timeline of its cluster. */
    public void belongTo(long timeline) {
        clusterTimeline = timeline;
    }

    /** Notes the timeline that waits for a {@linkplain Decisions decision}; 0 for none. */
    public void hold(long timeline) {
        header.setHeldTimeline(timeline);
    }

    /** Notes that retention has given up the segments before this one. */
    public void keepFrom(long oldest) {
        header.setOldestSegment(Math.max(oldest, header.getOldestSegment()));
    }

    /** The feed cannot continue at its position. What follows needs a new base. */
    public void breakOff(boolean otherLineage) throws IOException {
        seal();
        beginRun(otherLineage);
    }

    private void beginRun(boolean otherLineage) {
        // What comes after a gap must still have the same lineage.
        Position start =
                otherLineage
                        ? Position.getDefaultInstance()
                        : header.getPosition().toBuilder()
                                .clearRevision()
                                .clearEventsSha256()
                                .build();
        nextBase = null;
        header.setTimeline(header.getTimeline() + (otherLineage ? 1 : 0))
                .setRun(header.getNumber())
                .setChapter(header.getNumber())
                .clearBase()
                .clearFirstMark()
                .setPosition(start)
                .clearAccess()
                .clearUsersUntilMillis();
    }

    /**
     * Ends the open segment. If it ends in the middle of a revision or the target fails, it is
     * dropped, and the position goes back to its start.
     */
    public void seal() throws IOException {
        if (isSealed()) {
            return;
        }
        Base waiting = nextBase;
        nextBase = null;
        try {
            compress().close();
            if (!partial) {
                SegmentHeader done = header.build();
                byte[] file = location.encode(done, compressed);
                target.accept(done, file);
                header.setNumber(done.getNumber() + 1).setPreviousSha256(Location.checksum(file));
                empty = header.build();
                nextBase = waiting;
            }
        } finally {
            header = empty.toBuilder();
            compressed = new ByteArrayOutputStream();
            plain = new ByteArrayOutputStream();
            body = null;
            bodyBytes = 0;
            partial = false;
        }
    }

    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
