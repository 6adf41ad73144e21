package io.metastore.mvcc.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.EngineException;
import org.junit.jupiter.api.Test;

class KeyMetadataTest {
    private static final KeyValue RECORD =
            KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("a key that is not short"))
                    .setCreateRevision(3)
                    .setModRevision(Long.MAX_VALUE)
                    .setVersion(70_000)
                    .setValue(ByteString.copyFrom(new byte[1000]))
                    .setLease(Long.MIN_VALUE)
                    .build();

    @Test
    void says_the_same_of_a_record_and_of_its_own_bytes() {
        byte[] row = RECORD.toByteArray();
        byte[] metadata = KeyMetadata.ofRow(row);

        assertThat(KeyMetadata.parse(row)).isEqualTo(KeyMetadata.of(RECORD));
        assertThat(KeyMetadata.parse(metadata)).isEqualTo(KeyMetadata.of(RECORD));
        assertThat(metadata.length).isLessThan(30);
        assertThat(KeyMetadata.ofRow(metadata)).isEqualTo(metadata);
    }

    @Test
    void bytes_that_are_no_record_are_refused() {
        byte[] cut = new byte[20];
        System.arraycopy(RECORD.toByteArray(), 0, cut, 0, cut.length);

        assertThatThrownBy(() -> KeyMetadata.parse(cut))
                .isInstanceOf(EngineException.class)
                .hasMessage("record of 20 bytes is damaged");
    }
}
