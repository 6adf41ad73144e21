package io.metastore.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;

final class ByteSearchTest {
    /** Two letters only, so that many positions match in part. */
    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(random.nextInt(3) == 0 ? 'b' : 'a');
        }
        return text.toString();
    }

    @ParameterizedTest
    @SeedSource(1)
    void bytes_are_found_where_a_string_finds_them(long seed) {
        Random random = new Random(seed + 1);
        for (int i = 0; i < 20_000; i++) {
            String searched = text(random, random.nextInt(30));
            String wanted = text(random, 1 + random.nextInt(6));
            int from = random.nextInt(5);

            assertThat(
                            new ByteSearch(ByteString.copyFromUtf8(wanted))
                                    .indexOf(ByteString.copyFromUtf8(searched), from))
                    .as("%s in %s from %d", wanted, searched, from)
                    .isEqualTo(searched.indexOf(wanted, from));
        }
    }
}
