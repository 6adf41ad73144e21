package io.metastore.apply.retries;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.IdentifiedAnswer.Outcome;
import io.metastore.command.RequestIdentity;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

final class RetryTableTest {
    private static final int REQUESTS_MAX = 20;

    private final Engine engine = new MemoryEngine();
    private final List<Model> model = new ArrayList<>();
    private long clockMillis;

    private record Model(int id, int content, long clockMillis, long revision) {}

    /** The model is a list of all requests that were carried out, oldest first. */
    @ParameterizedTest
    @SeedSource(30)
    void the_table_answers_like_a_list_of_all_requests(long seed) {
        Random random = new Random(seed);
        for (long revision = 1; revision < 500; revision++) {
            clockMillis += random.nextInt(10) == 0 ? RetryTable.KEPT_MILLIS / 3 : 10;
            int id = random.nextInt(60);
            int content = random.nextInt(4) == 0 ? 1 : 0;

            assertThat(request(id, content, revision)).isEqualTo(expected(id, content, revision));
        }
        assertThat(engine.count(Keyspace.META, new byte[0], null))
                .isLessThanOrEqualTo(2 * REQUESTS_MAX + 1);
    }

    @Test
    void a_table_that_forgets_early_says_how_far_back_it_reaches() {
        for (int id = 0; id < 2 * REQUESTS_MAX; id++) {
            clockMillis += 1000;
            request(id, 0, id + 1);
            assertThat(RetryTable.shortenedSeconds(engine, clockMillis, REQUESTS_MAX))
                    .isEqualTo(id < REQUESTS_MAX - 1 ? 0 : REQUESTS_MAX - 1);
        }

        long later = clockMillis + RetryTable.KEPT_MILLIS;
        assertThat(RetryTable.shortenedSeconds(engine, later, REQUESTS_MAX)).isZero();
    }

    private IdentifiedAnswer request(int id, int content, long revision) {
        RequestIdentity identity =
                RequestIdentity.newBuilder()
                        .setId(ByteString.copyFrom(new byte[] {(byte) id}))
                        .setContent(content)
                        .build();
        try (WriteBatch batch = engine.begin()) {
            IdentifiedAnswer known = RetryTable.find(batch, identity, clockMillis);
            if (known != null) {
                return known;
            }
            new RetryTable(
                            batch,
                            clockMillis,
                            new RetryTable.Limits(REQUESTS_MAX, RetryTable.BYTES_MAX))
                    .add(identity, response(revision));
            batch.commit();
            return answer(Outcome.APPLIED, revision);
        }
    }

    private IdentifiedAnswer expected(int id, int content, long revision) {
        for (Model request : model) {
            boolean expired = clockMillis - request.clockMillis >= RetryTable.KEPT_MILLIS;
            if (request.id == id && !expired) {
                return request.content == content
                        ? answer(Outcome.REPEATED, request.revision)
                        : IdentifiedAnswer.newBuilder().setOutcome(Outcome.ID_IN_USE).build();
            }
        }
        model.add(new Model(id, content, clockMillis, revision));
        if (model.size() > REQUESTS_MAX) {
            model.remove(0);
        }
        return answer(Outcome.APPLIED, revision);
    }

    private static IdentifiedAnswer answer(Outcome outcome, long revision) {
        return IdentifiedAnswer.newBuilder()
                .setOutcome(outcome)
                .setAnswer(response(revision))
                .build();
    }

    private static TxnResponse response(long revision) {
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(true);
        response.getHeaderBuilder().setRevision(revision);
        return response.build();
    }
}
