package io.metastore.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class ImpatientOutputTest {
    private final BlockingQueue<String> written = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> entered = new CompletableFuture<>();
    private final CompletableFuture<Void> works = new CompletableFuture<>();
    private final ImpatientOutput output =
            new ImpatientOutput(new Disk(), gap -> (gap + " missing").getBytes(UTF_8));

    private final class Disk extends OutputStream {
        @Override
        public void write(int one) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            entered.complete(null);
            works.join();
            written.add(new String(bytes, offset, length, UTF_8));
        }
    }

    private void log(String line) throws IOException {
        output.write(line.getBytes(UTF_8));
        output.flush();
    }

    @Test
    void lines_wait_for_an_output_that_hangs_and_a_gap_is_marked() throws Exception {
        log("0");
        entered.join();
        for (int i = 1; i <= ImpatientOutput.WAITING_MAX + 7; i++) {
            log(Integer.toString(i));
        }
        assertThat(written).isEmpty();

        works.complete(null);

        for (int i = 0; i <= ImpatientOutput.WAITING_MAX; i++) {
            assertThat(written.take()).isEqualTo(Integer.toString(i));
        }
        log("next");
        assertThat(written.take()).isEqualTo("7 missing");
        assertThat(written.take()).isEqualTo("next");
    }
}
