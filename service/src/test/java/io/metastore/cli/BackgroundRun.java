package io.metastore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A command that keeps running. */
final class BackgroundRun {
    final ToolRun run = new ToolRun();
    private final FutureTask<Integer> exit;
    private final Thread thread;

    /**
     * @param running those that the test kills at its end
     */
    BackgroundRun(List<BackgroundRun> running, List<String> arguments) {
        exit = new FutureTask<>(() -> run.run(arguments.toArray(String[]::new)));
        thread = new Thread(exit);
        running.add(this);
        thread.start();
    }

    void kill() throws InterruptedException {
        while (thread.isAlive()) {
            thread.interrupt();
            thread.join(20);
        }
    }

    int exitCode() throws Exception {
        return exit.get(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    void await(String what, BooleanSupplier condition) {
        Eventually.within(Eventually.DEADLINE, () -> exit.isDone() || condition.getAsBoolean());
        assertThat(condition.getAsBoolean()).as("%s: %s", what, run.err()).isTrue();
    }
}
