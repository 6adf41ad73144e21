package io.metastore.apply.retries;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.RepeatableWrite;
import io.metastore.apply.retries.RetryRows.Extent;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.IdentifiedAnswer.Outcome;
import io.metastore.command.RememberedRequest;
import io.metastore.command.RequestIdentity;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantView;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.MetaRows;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The requests that have been carried out in the last {@value #KEPT_MILLIS} milliseconds of the
 * lease clock, with their answers. If they become too many or too large, the table forgets the
 * oldest first. It depends only on the log, so all members decide the same.
 */
public final class RetryTable {
    /** How long a request is remembered. */
    public static final long KEPT_MILLIS = 600_000;

    /** The maximum number of remembered requests. */
    public static final int REQUESTS_MAX = 100_000;

    /** The same in a tenant besides "default". */
    private static final int TENANT_REQUESTS_MAX = 10_000;

    /** The maximum size of all remembered requests. */
    static final long BYTES_MAX = 32 << 20;

    /** What remains at least when requests have been forgotten for their size. */
    private static final long NEARLY_FULL_BYTES = BYTES_MAX - (2 << 20);

    private static final int PAGE_BYTES = 256 << 10;

    /** Expired requests that are removed for each new one. */
    private static final int EXPIRED_PER_REQUEST = 4;

    /** How much the table remembers. */
    public record Limits(int requests, long bytes) {
        public static final Limits DEFAULT = new Limits(REQUESTS_MAX, BYTES_MAX);

        /** Below level 8. */
        public static final Limits TENANT = new Limits(TENANT_REQUESTS_MAX, BYTES_MAX);

        /** What the rows of a request take besides its answer. */
        private static final int ROWS_BYTES = 256;

        /**
         * For a tenant, which cannot free them: a sixteenth of its quota, half for the answers and
         * half for their rows.
         */
        public static Limits within(long quotaBytes) {
            long half = quotaBytes / 32;
            return new Limits(
                    (int) Math.min(TENANT_REQUESTS_MAX, half / ROWS_BYTES + 1),
                    Math.min(BYTES_MAX - 1, half));
        }
    }

    private final WriteBatch batch;
    private final long clockMillis;
    private final Limits limits;

    /**
     * @param clockMillis the lease clock
     */
    public RetryTable(WriteBatch batch, long clockMillis, Limits limits) {
        this.batch = batch;
        this.clockMillis = clockMillis;
        this.limits = limits;
    }

    /** Returns the answer to a request that is remembered or whose id is in use; else null. */
    public static @Nullable IdentifiedAnswer find(
            View view, RequestIdentity identity, long clockMillis) {
        RememberedRequest request = RetryRows.request(view, identity.getId());
        if (request == null || isExpired(request, clockMillis)) {
            return null;
        }
        IdentifiedAnswer.Builder answer = IdentifiedAnswer.newBuilder();
        return request.getContent() == identity.getContent()
                ? answer.setOutcome(Outcome.REPEATED).setAnswer(request.getAnswer()).build()
                : answer.setOutcome(Outcome.ID_IN_USE).build();
    }

    /** The number of remembered requests, including some that have expired. */
    public static long size(View view) {
        Extent extent = Extent.read(view);
        return extent.next() - extent.first();
    }

    /**
     * For how many seconds back the table knows all requests if it is so full that it forgets them
     * early, but at least 1; otherwise 0.
     */
    public static long shortenedSeconds(View view, long clockMillis) {
        return shortenedSeconds(
                view, clockMillis, view instanceof TenantView ? TENANT_REQUESTS_MAX : REQUESTS_MAX);
    }

    static long shortenedSeconds(View view, long clockMillis, int requestsMax) {
        Extent extent = Extent.read(view);
        byte[] forgotten = view.get(Keyspace.META, RetryRows.FORGOTTEN);
        boolean shortened =
                forgotten != null
                        && clockMillis - ByteBuffer.wrap(forgotten).getLong() < KEPT_MILLIS;
        if (!shortened
                && extent.next() - extent.first() < requestsMax
                && extent.bytes() < NEARLY_FULL_BYTES) {
            return 0;
        }
        byte[] id = view.get(Keyspace.META, RetryRows.orderKey(extent.first()));
        RememberedRequest oldest = RetryRows.request(view, ByteString.copyFrom(id));
        // An ID is used again only after it has expired, so the table reaches back far enough.
        if (oldest == null
                || oldest.getNumber() != extent.first()
                || isExpired(oldest, clockMillis)) {
            return 0;
        }
        return Math.max(1, (clockMillis - oldest.getClockMillis()) / 1000);
    }

    /** Remembers a request that has been carried out. */
    public void add(RequestIdentity identity, TxnResponse response) {
        remember(identity, AnswerOutline.of(response));
    }

    /**
     * Remembers a request that another cluster has carried out.
     *
     * @throws IllegalArgumentException if it cannot be decoded
     */
    public void add(RepeatableWrite write) {
        remember(
                RequestIdentity.newBuilder()
                        .setId(write.getId())
                        .setContent(write.getContent())
                        .build(),
                responseOf(write));
    }

    public static TxnResponse responseOf(RepeatableWrite write) {
        try {
            return TxnResponse.parseFrom(write.getResponse());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the response to a write is damaged", e);
        }
    }

    /** The remembered requests from this number on, the oldest first. */
    public static ListRepeatableWritesResponse page(View view, long from, long clockMillis) {
        Extent extent = Extent.read(view);
        var page = ListRepeatableWritesResponse.newBuilder();
        long number = Math.max(from, extent.first());
        for (long bytes = 0; number < extent.next() && bytes < PAGE_BYTES; number++) {
            ByteString id =
                    ByteString.copyFrom(view.get(Keyspace.META, RetryRows.orderKey(number)));
            RememberedRequest request = RetryRows.request(view, id);
            if (request != null
                    && request.getNumber() == number
                    && !isExpired(request, clockMillis)) {
                page.addWritesBuilder()
                        .setId(id)
                        .setContent(request.getContent())
                        .setResponse(request.getAnswer().toByteString());
                bytes += request.getSerializedSize();
            }
        }
        return page.setNext(number).setMore(number < extent.next()).build();
    }

    private void remember(RequestIdentity identity, TxnResponse outline) {
        Extent extent = Extent.read(batch);
        RememberedRequest request =
                RememberedRequest.newBuilder()
                        .setNumber(extent.next())
                        .setClockMillis(clockMillis)
                        .setContent(identity.getContent())
                        .setAnswer(outline)
                        .build();
        RememberedRequest expired = RetryRows.request(batch, identity.getId());
        long expiredBytes = expired == null ? 0 : expired.getSerializedSize();
        byte[] id = identity.getId().toByteArray();
        batch.put(Keyspace.META, RetryRows.requestKey(identity.getId()), request.toByteArray());
        batch.put(Keyspace.META, RetryRows.orderKey(extent.next()), id);
        long bytes = extent.bytes() - expiredBytes + request.getSerializedSize();
        Extent rest = forget(new Extent(extent.first(), extent.next() + 1, bytes));
        batch.put(Keyspace.META, RetryRows.EXTENT, rest.toRow());
    }

    private Extent forget(Extent all) {
        Extent rest = all;
        int expired = 0;
        while (true) {
            long requests = rest.next() - rest.first();
            boolean full =
                    requests > limits.requests() || (rest.bytes() > limits.bytes() && requests > 1);
            byte[] orderKey = RetryRows.orderKey(rest.first());
            ByteString id = ByteString.copyFrom(batch.get(Keyspace.META, orderKey));
            RememberedRequest oldest = RetryRows.request(batch, id);
            // The id may have been used again after its first request expired.
            boolean replaced = oldest == null || oldest.getNumber() != rest.first();
            boolean old = replaced || isExpired(oldest, clockMillis);
            if (!full && !(old && expired++ < EXPIRED_PER_REQUEST)) {
                return rest;
            }
            // With these limits, the extent does not show that the table is full.
            if (!old && limits.bytes() < BYTES_MAX) {
                MetaRows.put(
                        batch,
                        RetryRows.FORGOTTEN,
                        Objects.requireNonNull(oldest).getClockMillis());
            }
            batch.delete(Keyspace.META, orderKey);
            if (!replaced) {
                batch.delete(Keyspace.META, RetryRows.requestKey(id));
            }
            long freed = replaced ? 0 : oldest.getSerializedSize();
            rest = new Extent(rest.first() + 1, rest.next(), rest.bytes() - freed);
        }
    }

    private static boolean isExpired(RememberedRequest request, long clockMillis) {
        return clockMillis - request.getClockMillis() >= KEPT_MILLIS;
    }
}
