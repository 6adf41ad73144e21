package io.metastore.auth;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Permission;
import io.metastore.api.authpb.Role;
import io.metastore.api.authpb.User;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.command.Author;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Checks whether a user may put a key. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class PermissionBenchmark {
    private static final String NAME = "app";

    /** Ranges that the user may write. */
    @Param({"1", "100", "10000"})
    public int ranges;

    private final PutRequest[] puts = new PutRequest[1 << 10];
    private PermissionCheck check;
    private int next;

    @Setup
    public void grant() {
        Role.Builder role = Role.newBuilder().setName(ByteString.copyFromUtf8(NAME));
        for (int i = 0; i < ranges; i++) {
            role.addKeyPermission(
                    Permission.newBuilder()
                            .setPermType(Permission.Type.READWRITE)
                            .setKey(key(i, "/"))
                            .setRangeEnd(key(i, "0")));
        }
        User user = User.newBuilder().addRoles(NAME).build();
        AuthState state =
                new AuthState(
                        true,
                        1,
                        UsersAndRoles.NONE.with(NAME, user).with(NAME, role.build()),
                        ByteString.EMPTY);
        check =
                new PermissionCheck(
                        state, Author.newBuilder().setUser(NAME).build(), (lease, from) -> null);
        SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < puts.length; i++) {
            puts[i] = PutRequest.newBuilder().setKey(key(random.nextInt(ranges), "/key")).build();
        }
    }

    /** Throws an exception if the user may not. */
    @Benchmark
    public void put() {
        check.put(puts[next++ & (puts.length - 1)]);
    }

    private static ByteString key(int number, String end) {
        return ByteString.copyFromUtf8("/registry/" + (10_000_000 + number) + end);
    }
}
