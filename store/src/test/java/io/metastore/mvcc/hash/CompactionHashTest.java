package io.metastore.mvcc.hash;

import static io.metastore.mvcc.StoreFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.EtcdError;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Outline;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.HashModel;
import io.metastore.mvcc.StoreFixture;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.Records;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The hashes of compactions in stores that are larger than a sample. */
final class CompactionHashTest {
    private static final int SAMPLE_ROWS = 3;

    /** A store at the level of running hashes, whose samples have three rows. */
    private static final class Member implements View {
        final StoreFixture fixture = new StoreFixture();
        final StoreHasher hasher =
                new StoreHasher(fixture.engine, SAMPLE_ROWS * HistorySample.ROW_BYTES);
        final Compactor compactor = new Compactor(fixture.engine, hasher, 2);
        int rowsHashed;

        Member() {
            try (WriteBatch batch = fixture.engine.begin()) {
                RunningHash.begin(batch);
                batch.commit();
            }
        }

        boolean step() {
            return compactor.step();
        }

        StoreHash compact() {
            fixture.compact(fixture.store.revision());
            while (step()) {
                // The last step says so.
            }
            return hasher.compactionsNewestFirst().get(0);
        }

        Member filled(int keys) {
            for (int key = 0; key < keys; key++) {
                fixture.put("k" + key, "v");
            }
            compact();
            return this;
        }

        @Override
        public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
            return fixture.engine.get(keyspace, key);
        }

        @Override
        public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
            return get(latest, key);
        }

        @Override
        public Cursor scanMetadata(
                Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
            return scan(latest, from, to, direction);
        }

        @Override
        public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
            return Cursor.countUpTo(scan(keyspace, from, to, Direction.FORWARD), max);
        }

        @Override
        public Cursor scan(
                Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
            Cursor rows = fixture.engine.scan(keyspace, from, to, direction);
            return new Cursor() {
                @Override
                public boolean next() {
                    rowsHashed++;
                    return rows.next();
                }

                @Override
                public byte[] key() {
                    return rows.key();
                }

                @Override
                public byte[] value() {
                    return rows.value();
                }

                @Override
                public boolean skipTo(byte[] key) {
                    while (next()) {
                        if (Arrays.compareUnsigned(key(), key) >= 0) {
                            return true;
                        }
                    }
                    return false;
                }

                @Override
                public ByteBuffer borrowValue() {
                    return ByteBuffer.wrap(value());
                }

                @Override
                public ByteBuffer peekValue() {
                    return ByteBuffer.wrap(value());
                }

                @Override
                public int valueBytes() {
                    return value().length;
                }

                @Override
                public Outline outline() {
                    return null;
                }

                @Override
                public boolean isWorthSharing() {
                    return false;
                }

                @Override
                public void close() {
                    rows.close();
                }
            };
        }
    }

    @Test
    void it_reads_only_a_sample_however_much_the_store_holds() {
        Member member = new Member().filled(500);
        for (int key = 1; key <= 10; key++) {
            member.fixture.put("k" + key, "w");
        }

        member.fixture.compact(member.fixture.store.revision());

        assertThat(member.hasher.compactionBegins(member, member.fixture.store.revision()))
                .isNotNull();

        assertThat(member.rowsHashed).isBetween(SAMPLE_ROWS, 10 + SAMPLE_ROWS);
    }

    @Test
    void a_compaction_whose_rows_were_not_all_seen_has_no_hash() {
        Member member = new Member().filled(20);
        for (int key = 0; key < 10; key++) {
            member.fixture.put("k" + key, "w");
        }
        long target = member.fixture.store.revision();
        member.fixture.compact(target);
        member.step();

        // As after the snapshot of a member that is further on.
        new Compactor(member.fixture.store, 2).step();
        while (member.step()) {
            // The last step says so.
        }

        assertThat(member.hasher.ofCompaction(target)).isNull();
    }

    /** Another number means that a rolling upgrade raises the alarm CORRUPT. */
    @Test
    void the_sample_of_this_level_never_changes() {
        Member member = new Member();
        for (int key = 0; key < 100; key++) {
            member.fixture.put("k" + key, "v".repeat(100_000));
        }
        var compactor = new Compactor(member.fixture.store, 2);
        for (int round = 0; round < 2; round++) {
            member.fixture.compact(member.fixture.store.revision());
            while (compactor.step()) {
                // The last step says so.
            }
            member.fixture.put("k0", "w");
        }

        assertThat(member.fixture.store.hasher().compactionsNewestFirst())
                .startsWith(new StoreHash(1799377551, 101, 102));
    }

    @Test
    void a_row_that_changed_after_it_was_written_gets_into_a_sample() {
        Member sound = new Member().filled(20);
        Member wrong = new Member().filled(20);
        try (WriteBatch batch = wrong.fixture.engine.begin()) {
            var record = Records.at(batch, 11, 0, ChangeKind.PUT).toBuilder().setValue(bytes("x"));
            byte[] key = HistoryKey.of(11, 0, ChangeKind.PUT);
            batch.put(Keyspace.HISTORY, key, record.build().toByteArray());
            batch.commit();
        }

        int found = 0;
        for (int compaction = 0; compaction < 20; compaction++) {
            sound.fixture.put("k0", "v");
            wrong.fixture.put("k0", "v");
            found += sound.compact().equals(wrong.compact()) ? 0 : 1;
        }

        assertThat(found).isBetween(1, 19);
    }

    @Test
    void a_hash_that_nobody_asked_for_ends_with_the_next_compaction() {
        Member member = new Member().filled(10);
        member.fixture.put("k0", "w");
        long asked = member.compact().revision();
        StoreHash hash = member.hasher.at(asked).hash();
        member.fixture.put("k1", "w");
        long unasked = member.compact().revision();
        member.fixture.put("k2", "w");
        member.compact();

        assertThat(member.hasher.at(asked).hash()).isEqualTo(hash);
        assertThatThrownBy(() -> member.hasher.at(unasked))
                .hasMessage(EtcdError.COMPACTED.message());
    }

    @ParameterizedTest
    @SeedSource(30)
    void members_agree_with_each_other_and_with_etcd_at_any_pace(long seed) {
        Random random = new Random(seed);
        int keys = 1 + random.nextInt(12);
        Member quick = new Member();
        Member slow = new Member();
        HashModel model = new HashModel();
        StoreHash etcd = null;
        int compared = 0;
        for (int i = 0; i < 200; i++) {
            Consumer<WriteTxn> change = change(random, keys);
            quick.fixture.write(change);
            slow.fixture.write(change);
            model.observe(quick);
            long before = quick.fixture.store.compactRevision();
            long current = quick.fixture.store.revision();
            if (random.nextInt(6) == 0 && current > before) {
                long target = before + 1 + random.nextInt((int) (current - before));
                etcd = new StoreHash(model.atCompaction(before, target), before, target);
                quick.fixture.compact(target);
                slow.fixture.compact(target);
            }
            while (quick.step()) {
                // The last step says so.
            }
            if (random.nextInt(5) < 3) {
                slow.step();
            }
            while (i % 25 == 24 && slow.step()) {
                // A member that is always behind finishes no hash in time.
            }
            HashAnswer ofSlow = etcd == null ? null : slow.hasher.ofCompaction(etcd.revision());
            if (etcd != null && ofSlow != null && random.nextBoolean()) {
                compared++;
                assertThat(ofSlow).isEqualTo(quick.hasher.ofCompaction(etcd.revision()));
                assertThat(slow.hasher.at(etcd.revision()).hash()).isEqualTo(etcd);
                assertThat(quick.hasher.at(etcd.revision()).hash()).isEqualTo(etcd);
            }
        }
        assertThat(compared).isPositive();
    }

    private static Consumer<WriteTxn> change(Random random, int keys) {
        ByteString key = bytes("k" + random.nextInt(keys));
        ByteString value = bytes("v".repeat(random.nextInt(20)));
        return switch (random.nextInt(20)) {
            case 0 -> txn -> txn.deleteRange(bytes("a"), bytes("z"), deleted -> {});
            case 1, 2, 3 -> txn -> txn.deleteRange(key, ByteString.EMPTY, deleted -> {});
            case 4, 5 ->
                    txn -> {
                        txn.put(key, value, 0);
                        txn.put(bytes("other"), value, 0);
                    };
            default -> txn -> txn.put(key, value, 0);
        };
    }
}
