package io.metastore.cli.etcdctl.lock;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockGrpc.LockBlockingStub;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.cli.etcdctl.command.ChildProcess;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.command.Termination;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Flag;
import io.metastore.cli.etcdctl.flags.Numbers;
import io.metastore.cli.etcdctl.kv.RangeAnswer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Holds a lock, either until it is interrupted or while a program runs. */
public final class LockCommand {
    private static final long TTL_SECONDS = 10;
    private static final String WAIT = "wait";
    private static final String ON_LOST = "on-lost";
    private static final String STOP = "stop";

    private LockCommand() {}

    public static Command command() {
        return Command.of(
                        "lock",
                        "<name> [command]",
                        "Waits for a lock and holds it while a command runs. Stops the command if"
                                + " the lock is lost.",
                        LockCommand::run)
                .with(
                        Flag.integer(
                                "ttl", TTL_SECONDS, "Seconds until a lost holder is replaced."),
                        Flag.duration(WAIT, "0s", "Give up after this time; 0s waits for ever."),
                        Flag.text(
                                ON_LOST,
                                STOP,
                                "What happens to the command if the lock is lost: stop or"
                                        + " continue."))
                .examples(
                        "lock nightly-job ./job.sh",
                        "lock nightly-job --wait 10s -- sh -c 'sleep 5'");
    }

    private static int run(Invocation call) {
        List<String> words =
                call.arguments()
                        .words(
                                count -> count > 0,
                                "lock takes a lock name argument and an optional command to"
                                        + " execute");
        if (!Set.of(STOP, "continue").contains(call.arguments().text(ON_LOST))) {
            throw CommandFailure.arguments("--on-lost can be stop or continue");
        }
        try (Session session = Session.open(call.client(), call.arguments().number("ttl"));
                Termination termination = new Termination(call.terminal(), session::close)) {
            LockRequest request =
                    LockRequest.newBuilder()
                            .setName(Numbers.bytes(words.get(0)))
                            .setLease(session.lease())
                            .build();
            LockResponse lock = lock(call, request);
            termination.waited();
            session.guard(lock.getKey());
            return words.size() == 1
                    ? hold(call, session, lock.getKey())
                    : runCommand(call, session, termination, lock);
        }
    }

    private static LockResponse lock(Invocation call, LockRequest request) {
        LockBlockingStub locks = call.client().patientStub(LockGrpc::newBlockingStub);
        long waitMillis = call.arguments().duration(WAIT).toMillis();
        if (waitMillis <= 0) {
            return locks.lock(request);
        }
        try {
            return locks.withDeadlineAfter(waitMillis, TimeUnit.MILLISECONDS).lock(request);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                throw e;
            }
            throw new CommandFailure(
                    ExitCodes.ERROR,
                    "another client still has the lock after " + call.arguments().text(WAIT));
        }
    }

    private static int hold(Invocation call, Session session, ByteString key) {
        show(call, key);
        session.lost().join();
        throw new CommandFailure(ExitCodes.ERROR, "session expired");
    }

    /** Prints the key that stands for the lock or the leadership. */
    static void show(Invocation call, ByteString key) {
        var request = RangeRequest.newBuilder().setKey(key).build();
        call.print(new RangeAnswer(call.client().stub(KVGrpc::newBlockingStub).range(request)));
    }

    private static void warn(Invocation call) {
        call.terminal()
                .note("the lock was lost; another client may have it while the command runs");
    }

    private static int runCommand(
            Invocation call, Session session, Termination termination, LockResponse lock) {
        List<String> words = call.arguments().words();
        Map<String, String> variables =
                Map.of(
                        "ETCD_LOCK_KEY",
                        lock.getKey().toStringUtf8(),
                        "ETCD_LOCK_REV",
                        Long.toString(lock.getHeader().getRevision()));
        ChildProcess process =
                ChildProcess.start(words.subList(1, words.size()), variables, call.terminal());
        // When the session ends, another client gets the lock.
        termination.first(process::stop);
        boolean stops = call.arguments().text(ON_LOST).equals(STOP);
        var stopped = session.lost().thenRun(stops ? process::stop : () -> warn(call));
        int code = process.await();
        if (stops && session.lost().isDone()) {
            stopped.join();
            throw new CommandFailure(
                    ExitCodes.ERROR, "the lock was lost, and the command was stopped");
        }
        if (code != ExitCodes.OK) {
            throw new CommandFailure(code, "exit status " + code);
        }
        return code;
    }
}
