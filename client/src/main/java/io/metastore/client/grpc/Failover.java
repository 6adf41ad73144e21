package io.metastore.client.grpc;

import io.grpc.Status;
import io.metastore.api.EtcdError;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps to one member of a cluster, and goes on with the next when it fails. Each change opens a
 * new connection, with the certificates and the password of that moment. One thread at a time.
 */
public final class Failover implements AutoCloseable {
    /** How well a member suits. */
    public enum Fitness {
        GOOD,
        POOR,
        NONE
    }

    private static final Set<String> WRONG_USER =
            Stream.of(
                            EtcdError.USER_EMPTY,
                            EtcdError.AUTH_FAILED,
                            EtcdError.PERMISSION_DENIED,
                            EtcdError.INVALID_AUTH_TOKEN,
                            EtcdError.AUTH_OLD_REVISION,
                            EtcdError.USER_NOT_FOUND)
                    .map(EtcdError::message)
                    .collect(Collectors.toUnmodifiableSet());

    private final Dialer dialer;
    private final int size;
    private int endpoint;
    private int user;
    private Dialer.@Nullable Link link;

    /**
     * @param first the index of the endpoint to begin with
     */
    public Failover(Dialer dialer, int first) {
        this.dialer = dialer;
        this.size = dialer.endpoints().size();
        this.endpoint = first;
    }

    /** For another thread. It begins with the present member and user. */
    public Failover another() {
        var other = new Failover(dialer, endpoint);
        other.user = user;
        return other;
    }

    /** How many members it knows. */
    public int size() {
        return size;
    }

    /** The URL of the present member. */
    public String member() {
        return dialer.endpoints().get(endpoint);
    }

    /** The connection to the present member. */
    public Dialer.Link link() {
        if (link == null) {
            link = dialer.connect(endpoint, user);
        }
        return link;
    }

    /**
     * Goes on with the first good member, or else with the first poor one, or else with the last.
     *
     * @param ofPresent asks the present member
     */
    public void choose(Supplier<Fitness> ofPresent) {
        int fallback = -1;
        for (int left = size; left > 0; left--) {
            Fitness fitness = left == 1 && fallback < 0 ? Fitness.GOOD : ofPresent.get();
            if (fitness == Fitness.GOOD) {
                return;
            }
            if (fitness == Fitness.POOR && fallback < 0) {
                fallback = endpoint;
            }
            leave();
        }
        endpoint = fallback;
    }

    /** The next request goes to another member. */
    public void leave() {
        close();
        endpoint = (endpoint + 1) % size;
    }

    /** The next request goes to another member, or as another user. */
    public void failed(Status status) {
        boolean wrongUser = isWrongUser(status);
        user = wrongUser ? (user + 1) % dialer.users() : user;
        // A member that lags may not know the right user yet.
        if (!wrongUser || user == 0) {
            leave();
        } else {
            close();
        }
    }

    /** Whether another member may succeed where this one has failed. */
    public static boolean isOfMember(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || EtcdError.NOT_SUPPORTED_FOR_LEARNER.message().equals(status.getDescription());
    }

    public static boolean isWrongUser(Status status) {
        return WRONG_USER.contains(String.valueOf(status.getDescription()));
    }

    /** The next request opens a new connection to the same member. */
    @Override
    public void close() {
        if (link != null) {
            link.close();
            link = null;
        }
    }
}
