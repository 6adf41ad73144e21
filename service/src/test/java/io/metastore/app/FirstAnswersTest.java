package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstAnswersTest {
    /** Answers one request as the gateway and {@code /health} do. */
    public static final class Answer implements Runnable {
        @Override
        public void run() {
            new io.vertx.core.json.JsonObject().put("health", "true").put("reason", "").encode();
            try {
                var request = io.metastore.api.etcdserverpb.RangeRequest.newBuilder();
                com.google.protobuf.util.JsonFormat.parser().merge("{\"key\":\"Zm9v\"}", request);
                com.google.protobuf.util.JsonFormat.printer().print(request);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** A program of its own: whatever other tests have loaded is not there yet. */
    private static final class Fresh extends URLClassLoader {
        private final List<String> loaded = new CopyOnWriteArrayList<>();

        Fresh() {
            super(
                    Arrays.stream(
                                    System.getProperty("java.class.path")
                                            .split(File.pathSeparator, -1))
                            .map(Fresh::url)
                            .toArray(URL[]::new),
                    getPlatformClassLoader());
        }

        private static URL url(String path) {
            try {
                return Path.of(path).toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            Class<?> found = super.findClass(name);
            loaded.add(name);
            return found;
        }
    }

    @Test
    @Tag("slow")
    void the_first_answer_finds_everything_loaded() throws Exception {
        Thread here = Thread.currentThread();
        ClassLoader usual = here.getContextClassLoader();
        try (var program = new Fresh()) {
            here.setContextClassLoader(program);
            var prepare =
                    program.loadClass(FirstAnswers.class.getName()).getDeclaredMethod("prepare");
            prepare.setAccessible(true);
            prepare.invoke(null);
            program.loaded.clear();
            var answer = program.loadClass(Answer.class.getName()).getConstructor().newInstance();
            ((Runnable) answer).run();
            assertThat(program.loaded).hasSizeLessThan(20);
        } finally {
            here.setContextClassLoader(usual);
        }
    }
}
