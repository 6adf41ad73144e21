package io.metastore.simulation.careless;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.peer.PeerRequest;
import io.metastore.raft.Consensus;
import io.metastore.raft.PeerHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lets today's program stand in for release 0.5.0: it has that level, asks nobody for a history,
 * and does not know that question. OlderMembersIT runs the real release.
 */
final class OldRelease {
    static final int LEVEL = 8;

    private OldRelease() {}

    static Consensus of(Consensus real) {
        return (Consensus)
                Proxy.newProxyInstance(
                        Consensus.class.getClassLoader(),
                        new Class<?>[] {Consensus.class},
                        (proxy, method, arguments) -> call(real, method, arguments));
    }

    private static Object call(Consensus real, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("lineage")) {
            return Optional.empty();
        }
        if (method.getName().equals("start")) {
            arguments[1] = new Handler((PeerHandler) arguments[1]);
        }
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private record Handler(PeerHandler real) implements PeerHandler {
        @Override
        public CompletionStage<byte[]> handleAsLeader(byte[] entry) {
            return real.handleAsLeader(entry);
        }

        @Override
        public CompletionStage<byte[]> handleAsMember(byte[] request) {
            return real.handleAsMember(withoutStanding(request));
        }

        @Override
        public CompletionStage<byte[]> handleStranger(byte[] request) {
            return real.handleStranger(withoutStanding(request));
        }

        private static byte[] withoutStanding(byte[] request) {
            try {
                return PeerRequest.parseFrom(request).toBuilder()
                        .clearStanding()
                        .build()
                        .toByteArray();
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }
}
