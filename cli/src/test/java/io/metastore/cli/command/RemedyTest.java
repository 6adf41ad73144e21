package io.metastore.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.metastore.api.EtcdError;
import io.metastore.cli.flags.Arguments;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemedyTest {
    private static Optional<String> of(EtcdError error) {
        Status refusal = Status.fromCode(error.code()).withDescription(error.message());
        Arguments arguments = Arguments.parse(List.of(), Command.globalFlags());
        return Remedy.of(refusal.asRuntimeException(), arguments);
    }

    @Test
    void a_client_without_a_user_learns_how_to_sign_in() {
        assertThat(of(EtcdError.USER_EMPTY))
                .hasValueSatisfying(text -> assertThat(text).contains("--user", "--cert"));
        assertThat(of(EtcdError.KEY_NOT_FOUND)).isEmpty();
    }

    @Test
    void a_command_that_runs_out_of_memory_says_so() {
        var failure = Status.fromThrowable(new OutOfMemoryError()).asRuntimeException();

        assertThat(Remedy.of(failure, Arguments.parse(List.of(), Command.globalFlags())))
                .hasValueSatisfying(text -> assertThat(text).contains("-Xmx"));
    }
}
