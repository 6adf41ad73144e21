package io.metastore.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToolLibrariesTest {
    @Test
    void commands_have_the_program_and_what_their_module_declares() throws IOException {
        String program = "app/metastore-service-1.0.jar";
        String commands = "lib/main/io.metastore.metastore-cli-1.0-SNAPSHOT.jar";
        String tools = "lib/main/io.metastore.metastore-recovery-1.0.jar";
        String indirect = "lib/main/org.bouncycastle.bcprov-jdk18on-1.84.jar";
        List<String> all =
                List.of(
                        "quarkus/generated-bytecode.jar",
                        program,
                        commands,
                        tools,
                        "lib/main/software.amazon.awssdk.s3-2.40.1.jar",
                        "lib/main/io.netty.netty-codec-dns-4.1.133.Final.jar",
                        indirect);

        assertThat(ToolLibraries.among(all)).containsExactly(program, commands, tools, indirect);
    }
}
