package io.metastore.cli.etcdctl.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LatestChangesTest {
    private final LatestChanges list = new LatestChanges(1, null);

    private void deleted(String key, long revision, long second) {
        list.add(
                Event.newBuilder()
                        .setType(Event.EventType.DELETE)
                        .setKv(
                                KeyValue.newBuilder()
                                        .setKey(ByteString.copyFromUtf8(key))
                                        .setModRevision(revision))
                        .build(),
                second);
    }

    @ParameterizedTest
    @CsvSource({"/a/0,99,false", "/a/0,98,true", "/b/0,100,true"})
    void a_folder_that_is_deleted_key_by_key_is_one_row(
            String earlier, long second, boolean ownRow) {
        deleted("/a/1", 11, 100);
        deleted("/a/2", 12, 101);
        deleted("/a/3", 14, 102);

        deleted(earlier, 10, second);

        assertThat(list.isFull()).isEqualTo(ownRow);
    }
}
