package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyPagesTest {
    /** Counts the keys up to the end of each range, as etcd does. */
    private static final class Keys extends KVGrpc.KVImplBase {
        final List<String> names;
        final AtomicLong counted = new AtomicLong();
        final AtomicLong valuesMax = new AtomicLong();

        Keys(int count) {
            names = IntStream.range(0, count).mapToObj(key -> "/k/" + (1_000_000 + key)).toList();
        }

        private int placeOf(ByteString key) {
            int found = Collections.binarySearch(names, key.toStringUtf8());
            return found < 0 ? -found - 1 : found;
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
            List<String> all =
                    names.subList(placeOf(request.getKey()), placeOf(request.getRangeEnd()));
            counted.addAndGet(all.size());
            var response =
                    RangeResponse.newBuilder()
                            .setCount(all.size())
                            .setMore(all.size() > request.getLimit());
            response.getHeaderBuilder().setRevision(7);
            all.stream()
                    .limit(request.getLimit())
                    .forEach(
                            name -> response.addKvsBuilder().setKey(ByteString.copyFromUtf8(name)));
            if (!request.getKeysOnly()) {
                valuesMax.accumulateAndGet(response.getKvsCount(), Math::max);
            }
            to.onNext(response.build());
            to.onCompleted();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 2001, 2100, 2101, 30_000})
    void a_long_range_is_read_whole_in_small_pages_without_counting_it_for_each(int count) {
        var keys = new Keys(count);
        try (var server = new CannedServer(keys)) {
            var script = new EtcdctlRun(server.endpoint()).asMetastore();

            assertThat(script.run("export", "/k/")).isZero();

            assertThat(script.out().lines().map(line -> line.split("\"", -1)[3]).toList())
                    .isEqualTo(keys.names);
            assertThat(keys.valuesMax).hasValue(100);
            assertThat(keys.counted).hasValueLessThan(8L * count);
        }
    }
}
