package io.metastore.connection;

import com.google.common.base.Suppliers;
import io.metastore.node.limits.MessageMemory;
import io.netty.channel.Channel;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The connections to tenants whose clients have not signed in. They have a small share of the
 * member together, and none of a tenant's. Every client with a password begins as one, so a new
 * connection always gets in, and an old one leaves. Any thread.
 */
final class Strangers {
    /** They have one part in so many of the connections, the calls and the memory for messages. */
    static final int SHARES = 16;

    /** A connection may always have so many calls, which are enough to sign in. */
    private static final int ALWAYS_ALLOWED = 4;

    /** By IP address, the oldest first. */
    private final Map<String, Set<Channel>> open = new HashMap<>();

    private final ClientConnections clients;
    private final Supplier<MessageMemory> memory;
    private int count;

    Strangers(ClientConnections clients) {
        this.clients = clients;
        memory = Suppliers.memoize(() -> clients.memory.get().part(SHARES));
    }

    /** Event loop of the connection. */
    synchronized void add(Channel channel, String address) {
        ClientPipeline.moveTo(channel, memory.get());
        open.computeIfAbsent(address, first -> new LinkedHashSet<>()).add(channel);
        if (++count > Math.max(1, clients.limits().connectionsMax() / SHARES)) {
            var most =
                    Collections.max(
                            open.entrySet(), Comparator.comparingInt(one -> one.getValue().size()));
            Channel oldest = most.getValue().iterator().next();
            remove(oldest, most.getKey());
            clients.refused(ClientLimit.STRANGERS, oldest);
            ClientPipeline.drop(oldest);
        }
    }

    synchronized boolean admitCall(Channel channel) {
        return TenantConnections.calls(channel) <= ALWAYS_ALLOWED
                || open.values().stream()
                                .flatMap(Set::stream)
                                .mapToLong(TenantConnections::calls)
                                .sum()
                        <= clients.limits().openCallsMax() / SHARES;
    }

    synchronized void remove(Channel channel, String address) {
        Set<Channel> its = open.get(address);
        if (its != null && its.remove(channel)) {
            count--;
            if (its.isEmpty()) {
                open.remove(address);
            }
        }
    }
}
