package io.metastore.tests.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A simulated network between the members of a cluster. The others reach each member through a
 * {@link Door}, which identifies the caller and forwards what the links allow. Needs Linux, but no
 * special permissions.
 *
 * <p>Client connections do not use it.
 */
public final class Network implements AutoCloseable {
    private final Links links = new Links();
    private final List<Door> doors = new CopyOnWriteArrayList<>();
    private final Map<String, Member> members = new ConcurrentHashMap<>();

    /** Opens a door for a member that listens on a port. Returns the port of the door. */
    int open(String member, int peerPort) {
        Door door = new Door(member, peerPort, links, this::sourceOf);
        doors.add(door);
        return door.port();
    }

    /** Identifies the connections of this member from now on. */
    void admit(Member member) {
        members.put(member.name(), member);
    }

    /** The member has been removed permanently. */
    public void forget(Member member) {
        members.remove(member.name());
    }

    private Optional<String> sourceOf(int localPort, int remotePort) {
        try {
            Optional<String> socket = SocketOwner.socket(localPort, remotePort);
            return socket.flatMap(
                    name ->
                            members.values().stream()
                                    .filter(Member::isAlive)
                                    .filter(member -> SocketOwner.hasOpen(member.pid(), name))
                                    .map(Member::name)
                                    .findFirst());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Holds back everything that one member sends to another until the network is healed. */
    public void cut(Member from, Member to) {
        links.hold(new Link(from.name(), to.name()));
    }

    /** Holds back everything between two members, in both directions. */
    public void cutBothWays(Member one, Member other) {
        cut(one, other);
        cut(other, one);
    }

    /** Closes all current and new connections between two members. */
    public void refuse(Member one, Member other) {
        links.refuse(new Link(one.name(), other.name()));
        links.refuse(new Link(other.name(), one.name()));
        doors.forEach(Door::closeRefused);
    }

    /**
     * All present connections lose whatever is sent over them from now on, as if a firewall had
     * forgotten them. Neither side notices. New connections work.
     */
    public void loseConnections() {
        doors.forEach(Door::lose);
    }

    /**
     * Drops all traffic of the connections that others open to a member, as a wrong firewall rule
     * would. Its own connections to them work.
     */
    public void dropConnectionsTo(Member member) {
        doors.stream().filter(door -> door.leadsTo(member.name())).forEach(Door::swallow);
    }

    /** Disconnects a member from all others, in both directions. */
    public void isolate(Member member) {
        others(member).forEach(other -> cutBothWays(member, other));
    }

    private List<Member> others(Member member) {
        List<Member> others = new ArrayList<>(members.values());
        others.remove(member);
        return others;
    }

    /** Restores all links. Data that was held back arrives now. */
    public void heal() {
        doors.forEach(Door::reopen);
        links.heal();
    }

    /** Restores all links. Connections that were cut are closed, and their data is lost. */
    public void healAnew() {
        doors.forEach(Door::closeCut);
        links.heal();
    }

    @Override
    public void close() {
        doors.forEach(Door::close);
        links.heal();
    }
}
