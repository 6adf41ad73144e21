package io.metastore.simulation.jvm;

import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Network;
import io.metastore.simulation.process.Scheduler;
import io.netty.channel.ChannelId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** TCP over a {@link Network}. Each machine has one port, and no host name matters. */
public final class Ports {
    private static final long RETRANSMIT_NANOS = 200_000_000;

    private final Scheduler scheduler;
    private final Network network;
    private final Lane timers;
    private final Map<Integer, Long> machines = new HashMap<>();
    private final Map<Long, SimulatedServerSocket> listeners = new HashMap<>();
    private final Map<Set<Long>, Long> rejectedUntilNanos = new HashMap<>();
    private final Map<List<Long>, Long> droppedUntilNanos = new HashMap<>();
    private int sockets;

    public Ports(Scheduler scheduler, Network network, Lane timers) {
        this.scheduler = scheduler;
        this.network = network;
        this.timers = timers;
    }

    public void assign(int port, long machine) {
        machines.put(port, machine);
    }

    /** A firewall refuses new connections between two machines for some time. */
    public void reject(long one, long other, long nanos) {
        rejectedUntilNanos.put(Set.of(one, other), scheduler.nowNanos() + nanos);
    }

    /** A firewall drops all packets of the connections that one machine opens to another. */
    public void drop(long dialer, long listener, long nanos) {
        droppedUntilNanos.put(List.of(dialer, listener), scheduler.nowNanos() + nanos);
    }

    boolean rejects(long from, long to) {
        return from != to
                && scheduler.nowNanos() < rejectedUntilNanos.getOrDefault(Set.of(from, to), 0L);
    }

    @Nullable Long machineAt(int port) {
        return machines.get(port);
    }

    void listen(long machine, SimulatedServerSocket socket) {
        listeners.put(machine, socket);
    }

    void release(long machine) {
        listeners.remove(machine);
    }

    @Nullable SimulatedServerSocket listener(long machine) {
        return listeners.get(machine);
    }

    /** Two runs only count as the same if they send the same bytes. */
    void sent(byte[] bytes) {
        scheduler.mix(Arrays.hashCode(bytes));
    }

    /** Netty's own are random, and decide in which order it closes channels. */
    ChannelId nextId() {
        return new Id(++sockets);
    }

    private record Id(int number) implements ChannelId {
        @Override
        public String asShortText() {
            return Integer.toString(number);
        }

        @Override
        public String asLongText() {
            return asShortText();
        }

        @Override
        public int compareTo(ChannelId other) {
            return Integer.compare(number, ((Id) other).number);
        }
    }

    /** One direction of a connection. What the network loses is sent again, and keeps its order. */
    final class Pipe {
        private final long from;
        private final long to;
        private final List<Long> dialerAndListener;
        private final Queue<Runnable> onItsWay = new ArrayDeque<>();
        private long arrived;
        private boolean watched;

        /**
         * @param outward whether it leads away from the machine that has opened the connection
         */
        Pipe(long from, long to, boolean outward) {
            this.dialerAndListener = outward ? List.of(from, to) : List.of(to, from);
            this.from = from;
            this.to = to;
        }

        void send(Runnable arrival) {
            onItsWay.add(arrival);
            transmit();
        }

        /** Loses all that is on its way. */
        void clear() {
            arrived += onItsWay.size();
            onItsWay.clear();
        }

        private void transmit() {
            long end = arrived + onItsWay.size();
            if (scheduler.nowNanos() >= droppedUntilNanos.getOrDefault(dialerAndListener, 0L)) {
                network.send(from, to, "packet", () -> arrive(end));
            }
            if (!watched) {
                watched = true;
                timers.after(RETRANSMIT_NANOS, "retransmit", this::retransmit);
            }
        }

        private void retransmit() {
            watched = false;
            if (!onItsWay.isEmpty()) {
                transmit();
            }
        }

        private void arrive(long end) {
            while (arrived < end) {
                arrived++;
                onItsWay.remove().run();
            }
        }
    }
}
