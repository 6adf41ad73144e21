package io.metastore.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.cli.Main;
import io.metastore.tls.Identity;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short command mostly loads classes. Their number tells how fast it starts, and does not depend
 * on the machine.
 */
@Tag("real-time")
class LoadedClassesTest {
    private static final int CLASSES_MAX = 1_530;
    private static final Pattern OF_JAVA = Pattern.compile(" (javax?|jdk|sun|com\\.sun)\\.");

    @Test
    void get_loads_only_what_it_needs(@TempDir Path directory) throws Exception {
        var server =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .addService(new NoKeys())
                        .build()
                        .start();
        Path log = directory.resolve("classes");
        try {
            String endpoint = "--endpoints=127.0.0.1:" + server.getPort();
            run(log, "get", "greeting", "--dial-timeout=2m", "--command-timeout=2m", endpoint);
        } finally {
            server.shutdownNow();
        }
        // How many classes Java itself needs depends on its version.
        List<String> loaded =
                Files.readAllLines(log).stream().filter(OF_JAVA.asPredicate().negate()).toList();
        // How far the channel gets with its shutdown before the process ends is chance.
        assertThat(loaded.stream().takeWhile(line -> !line.contains("ChannelImpl$1Shutdown ")))
                .hasSizeLessThan(CLASSES_MAX);
        assertThat(loaded)
                .noneMatch(line -> line.contains(" io.quarkus.runtime.Application"))
                .noneMatch(line -> line.contains(" com.fasterxml."))
                .noneMatch(line -> line.contains(" org.yaml.snakeyaml.Yaml "));
    }

    /** Netty would create the provider of Bouncy Castle, which takes half a second. */
    @Test
    void get_over_tls_does_not_load_a_second_cryptography(@TempDir Path directory)
            throws Exception {
        Duration day = Duration.ofDays(1);
        var authority = CertificateAuthority.create("test CA", day, Clock.systemUTC());
        Identity identity =
                authority.issue(new CertificateProfile("member", List.of("127.0.0.1"), true, day));
        Path root = directory.resolve("ca.crt");
        PemFiles.write(root, authority.identity().chain());
        var files = new KeyFiles(directory.resolve("m.crt"), directory.resolve("m.key"));
        PemFiles.write(files, identity, true);
        var server =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .useTransportSecurity(files.certificate().toFile(), files.key().toFile())
                        .addService(new NoKeys())
                        .build()
                        .start();
        Path log = directory.resolve("classes");
        try {
            String endpoint = "--endpoints=https://127.0.0.1:" + server.getPort();
            String trust = "--cacert=" + root;
            run(
                    log,
                    "get",
                    "greeting",
                    "--dial-timeout=2m",
                    "--command-timeout=2m",
                    endpoint,
                    trust);
        } finally {
            server.shutdownNow();
        }
        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.contains(" sun.security.ssl.SSLEngineImpl "))
                .noneMatch(line -> line.contains("jce.provider.BouncyCastleProvider "));
    }

    @Test
    void other_commands_have_their_libraries_too(@TempDir Path directory) throws Exception {
        run(directory.resolve("classes"), "member", "list", "--help");
    }

    private static void run(Path log, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xlog:class+load:file=" + log));
        command.addAll(List.of("-cp", classPath(), Main.class.getName()));
        command.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    /** The same libraries as in the program. */
    private static String classPath() throws IOException {
        Set<String> declared = ToolLibraries.declared();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.contains("/target/") || isAmong(entry, declared))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static final class NoKeys extends KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> to) {
            to.onNext(RangeResponse.getDefaultInstance());
            to.onCompleted();
        }
    }

    /** In a Maven repository, a JAR is in the folder GROUP/ARTIFACT/VERSION. */
    private static boolean isAmong(String jar, Set<String> libraries) {
        String folder = Path.of(jar).resolve("../..").normalize().toString().replace('/', '.');
        return libraries.stream().anyMatch(library -> folder.endsWith("." + library));
    }
}
