package io.metastore.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.collect.Ordering;
import com.google.protobuf.ByteString;
import io.metastore.api.tenant.Tokens;
import io.metastore.command.AuthTokenUse;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.MetaRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The rows of tokens that are in use for longer than their TTL: the id of the token and the time of
 * its last use. Each new row removes expired ones among the rows that follow it. Because the ids
 * are random, none stays for long.
 */
final class TokenRows {
    /** Rows that are checked for each one that is written. */
    static final int CHECKED = 8;

    /** So many go along with a tenant. */
    private static final int MOVED_MAX = 10_000;

    private static final ByteString PREFIX = ByteString.copyFromUtf8("auth-token-use/");
    private static final byte[] END = "auth-token-use0".getBytes(US_ASCII);

    private TokenRows() {}

    static long usedMillis(View view, ByteString token) {
        return MetaRows.number(view, key(token), 0);
    }

    static void put(WriteBatch batch, AuthTokenUse use) {
        byte[] key = key(use.getToken());
        MetaRows.put(batch, key, use.getUsedUnixMillis());
        remove(batch, key, CHECKED, use.getExpiredUnixMillis());
    }

    static List<Tokens.Use> latest(View view) {
        List<Tokens.Use> uses = new ArrayList<>();
        try (Cursor rows = view.scan(Keyspace.META, PREFIX.toByteArray(), END, Direction.FORWARD)) {
            while (rows.next()) {
                ByteString token = ByteString.copyFrom(rows.key()).substring(PREFIX.size());
                long millis = ByteBuffer.wrap(rows.value()).getLong();
                uses.add(Tokens.Use.newBuilder().setToken(token).setUnixMillis(millis).build());
            }
        }
        return Ordering.from(Comparator.comparingLong(Tokens.Use::getUnixMillis))
                .greatestOf(uses, MOVED_MAX);
    }

    static void clear(WriteBatch batch) {
        remove(batch, PREFIX.toByteArray(), Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    private static void remove(WriteBatch batch, byte[] from, int rowsMax, long expiredMillis) {
        List<byte[]> expired = new ArrayList<>();
        try (Cursor rows = batch.scan(Keyspace.META, from, END, Direction.FORWARD)) {
            for (int i = 0; i < rowsMax && rows.next(); i++) {
                if (ByteBuffer.wrap(rows.value()).getLong() < expiredMillis) {
                    expired.add(rows.key());
                }
            }
        }
        expired.forEach(key -> batch.delete(Keyspace.META, key));
    }

    private static byte[] key(ByteString token) {
        return PREFIX.concat(token).toByteArray();
    }
}
